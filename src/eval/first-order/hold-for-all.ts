import type { Evaluator } from "../explicit/index.ts";
import { checksOf } from "../../core/ir/checks-of.ts";
import type { NamedExpr, Problem } from "../../core/ir/ir.ts";
import { splitNext } from "../../core/ir/split-next.ts";
import { splitConjuncts } from "../problem/split-conjuncts.ts";
import { tyingAssumptions } from "./tying-assumptions.ts";
import type { FreeSet } from "./free-sets.ts";
import { NotLifted } from "./lifted.ts";
import { SizeQuestions } from "./size-questions.ts";
import type { Refuted } from "./sorts.ts";

/** Whether an invariant is inductive for parameter sets of any size, or why that is unknown. */
export type ForAll =
  /** `quorums` names the listed quorums. They may be any sets that intersect as the configured ones do. */
  | { readonly kind: "holds"; readonly quorums: readonly string[] }
  | { readonly kind: "unknown"; readonly reason: string };

const unknown = (reason: string): Extract<ForAll, { kind: "unknown" }> => ({ kind: "unknown", reason });

/** Asks a solver for quantified formulas whether Init => P, P /\ Next => P' and P => Safety hold with sets of any size,
 *  at least one element each; until `isOver`.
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
  const safety = checksOf(problem, "required", "state").filter((c) => c.name !== candidate.name);
  const steps = checksOf(problem, "required", "step");
  try {
    for (const c of tyingAssumptions(program, open)) await prove(`ASSUME ${c.name}`, queries.holds(c));
    for (const c of [candidate, ...checksOf(problem, "required", "initial state")])
      await prove(`Init => ${c.name}`, queries.holdsAtFirst(c));
    for (const c of safety) await prove(`${candidate.name} => ${c.name}`, queries.follows(hypothesis, c));
    const after = [
      ...splitConjuncts(program, candidate).map((c) => ({ ...c, primed: true })),
      ...steps.map((c) => ({ ...c, primed: false })),
    ];
    for (const { name, expr } of splitNext(program, next)) {
      if (await queries.holdsAfter(hypothesis, expr, after)) continue;
      // a query for each conjunct is slower, so it is only the fallback
      for (const c of after) await prove(`${name} => ${c.name}`, queries.holdsAfter(hypothesis, expr, [c]));
    }
    if (problem.checkDeadlock) await prove("that there is a successor", queries.hasSuccessor(hypothesis));
    return { kind: "holds", quorums: queries.quorums };
  } catch (error) {
    if (error instanceof NotLifted) return unknown(error.message);
    throw error;
  }
}

/** Returns the parameter sets that may have any size together, as far as the encoding goes: with them open, everything
 *  that the model checks has a first-order encoding in the states that `types` describes. Calls no solver. */
export async function askableSets(
  problem: Problem,
  types: NamedExpr,
  free: readonly FreeSet[],
  evaluator: Evaluator,
  isOver: () => boolean,
): Promise<readonly FreeSet[]> {
  const isEncodable = async (open: readonly FreeSet[]): Promise<boolean> =>
    (await holdForAll(problem, types, open, evaluator, () => Promise.resolve(true), isOver)).kind === "holds";
  if (free.length === 0 || (await isEncodable(free))) return free;
  let encodable: readonly FreeSet[] = [];
  for (const set of free.length === 1 ? [] : free)
    if (await isEncodable([...encodable, set])) encodable = [...encodable, set];
  return encodable;
}
