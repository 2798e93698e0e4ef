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

/** Whether an invariant is inductive for any number of elements of these sets, and if that is not known, why. */
export type ForAll =
  /** `quorums`: those that the configuration lists may be any sets that have members in common as these do. */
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
  const questions = new SizeQuestions(problem, open, evaluator, refuted, isOver);
  const known = candidate.expr;
  const show = async (what: string, answer: Promise<boolean>): Promise<void> => {
    if (!(await answer)) throw new NotLifted(`${what} was not proved`);
  };
  const safety = checksOf(problem, "required", "state").filter((c) => c.name !== candidate.name);
  const steps = checksOf(problem, "required", "step");
  try {
    for (const c of tyingAssumptions(program, open)) await show(`ASSUME ${c.name}`, questions.holds(c));
    for (const c of [candidate, ...checksOf(problem, "required", "initial state")])
      await show(`Init => ${c.name}`, questions.holdsAtFirst(c));
    for (const c of safety) await show(`${candidate.name} => ${c.name}`, questions.follows(known, c));
    const after = [
      ...splitConjuncts(program, candidate).map((c) => ({ ...c, primed: true })),
      ...steps.map((c) => ({ ...c, primed: false })),
    ];
    for (const { name, expr } of splitNext(program, next)) {
      if (await questions.holdsAfter(known, expr, after)) continue;
      // one by one is slower where both ways find an answer
      for (const c of after) await show(`${name} => ${c.name}`, questions.holdsAfter(known, expr, [c]));
    }
    if (problem.checkDeadlock) await show("that there is a successor", questions.hasSuccessor(known));
    return { kind: "holds", quorums: questions.quorums };
  } catch (error) {
    if (error instanceof NotLifted) return unknown(error.message);
    throw error;
  }
}

/** Those of the sets that may have any number of elements together in some invariant's proof: what the model checks has a
 *  counterpart in logic then, from the states that `types` describes. Asks no solver. */
export async function askableSets(
  problem: Problem,
  types: NamedExpr,
  free: readonly FreeSet[],
  evaluator: Evaluator,
  isOver: () => boolean,
): Promise<readonly FreeSet[]> {
  const isAskable = async (open: readonly FreeSet[]): Promise<boolean> =>
    (await holdForAll(problem, types, open, evaluator, () => Promise.resolve(true), isOver)).kind === "holds";
  if (free.length === 0 || (await isAskable(free))) return free;
  let askable: readonly FreeSet[] = [];
  for (const set of free.length === 1 ? [] : free) if (await isAskable([...askable, set])) askable = [...askable, set];
  return askable;
}
