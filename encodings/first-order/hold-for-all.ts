// Parameterized verification: checks that an invariant is inductive for parameter sets, such as `Node`, of any size.
import type { Evaluator } from "../../src/semantics/evaluator/index.ts";
import { checksOf } from "../../src/core/ir/checks-of.ts";
import type { NamedExpr, Problem } from "../../src/core/ir/ir.ts";
import { splitNext } from "../../src/core/ir/split-next.ts";
import { splitConjuncts } from "../../src/semantics/problem/split-conjuncts.ts";
import type { FreeSet } from "./free-sets.ts";
import { NotLifted } from "./lifted.ts";
import { type Claimed, type SizePremises, SizeQuestions } from "./size-questions.ts";
import type { Refuted } from "./sorts.ts";

/** Whether an invariant is inductive for parameter sets of any size, or why that is unknown. */
export type ForAll =
  ({ readonly kind: "holds" } & SizePremises) | { readonly kind: "unknown"; readonly reason: string };

const unknown = (reason: string): Extract<ForAll, { kind: "unknown" }> => ({ kind: "unknown", reason });

/** Checks Init => P, P /\ Next => P' and P => Safety, where P is `candidate` and the sets in `open` have any size
 *  that the returned premises allow. It ignores the ASSUMEs. `refuted` calls a solver for quantified formulas.
 *  The result is unknown once `isOver` returns true.
 *
 *  Precondition: every counterexample to induction, at any size, is a model of the formulas. That requires:
 *  - `open` comes from `freeSets`, so the sets are disjoint and no other constant has to grow with them;
 *  - no ground value contains one of their elements (`Lifter.isFixed`, `isOpaque`);
 *  - `Lifter.value` is exact wherever `failures` is false. Both list what they encode and throw NotLifted otherwise;
 *  - `pick` (Skolemization) occurs only positively, `sample` (an under-approximation) only negatively;
 *  - the problem has no CONSTRAINT or ACTION_CONSTRAINT. */
export async function holdForAll(
  problem: Problem,
  candidate: NamedExpr,
  open: readonly FreeSet[],
  evaluator: Evaluator,
  refuted: Refuted,
  isOver?: () => boolean,
): Promise<ForAll> {
  const { init, next, program } = problem;
  if (init === null || next === null) return unknown("the model has no behaviour spec");
  if (checksOf(problem, "restriction").length > 0) return unknown("the search is restricted");
  const queries = new SizeQuestions(problem, open, evaluator, refuted, isOver);
  const hypothesis = candidate.expr;
  const prove = async (obligation: string, answer: Promise<boolean>): Promise<void> => {
    if (!(await answer)) throw new NotLifted(`${obligation} was not proved`);
  };
  const { initial, safety, stepClaims } = claimsOf(problem, candidate);
  try {
    for (const claim of initial) await prove(`Init => ${claim.name}`, queries.holdsAtFirst(claim));
    for (const claim of safety) await prove(`${candidate.name} => ${claim.name}`, queries.follows(hypothesis, claim));
    for (const { name, expr } of splitNext(program, next)) {
      if (await queries.holdsAfter(hypothesis, expr, stepClaims)) continue;
      // a query for each conjunct is slower, so it is only the fallback
      for (const claim of stepClaims)
        await prove(`${name} => ${claim.name}`, queries.holdsAfter(hypothesis, expr, [claim]));
    }
    if (problem.checkDeadlock) await prove("that there is a successor", queries.hasSuccessor(hypothesis));
    return { kind: "holds", ...queries.premises };
  } catch (error) {
    if (error instanceof NotLifted) return unknown(error.message);
    throw error;
  }
}

interface Claims {
  readonly initial: readonly NamedExpr[];
  readonly safety: readonly NamedExpr[];
  readonly stepClaims: readonly Claimed[];
}

/** Returns what `holdForAll` proves of the initial states, of the candidate's states, and of each step from those. */
export function claimsOf(problem: Problem, candidate: NamedExpr): Claims {
  return {
    initial: [candidate, ...checksOf(problem, "required", "initial state")],
    safety: checksOf(problem, "required", "state").filter((claim) => claim.name !== candidate.name),
    stepClaims: [
      ...splitConjuncts(problem.program, candidate).map((claim) => ({ ...claim, primed: true })),
      ...checksOf(problem, "required", "step").map((claim) => ({ ...claim, primed: false })),
    ],
  };
}

/** Returns a subset of the `free` sets whose sizes can be left open together: everything that the model checks then has
 *  a first-order encoding, in the states that `types` describes. Sets are added greedily, and no solver is called. */
export async function askableSets(
  problem: Problem,
  types: NamedExpr,
  free: readonly FreeSet[],
  evaluator: Evaluator,
  isOver: () => boolean,
): Promise<readonly FreeSet[]> {
  const alwaysRefuted: Refuted = () => Promise.resolve(true); // so only the encoding can fail
  const isEncodable = async (open: readonly FreeSet[]): Promise<boolean> =>
    (await holdForAll(problem, types, open, evaluator, alwaysRefuted, isOver)).kind === "holds";
  if (free.length === 0 || (await isEncodable(free))) return free;
  let encodable: readonly FreeSet[] = [];
  for (const set of free.length === 1 ? [] : free)
    if (await isEncodable([...encodable, set])) encodable = [...encodable, set];
  return encodable;
}
