// Selects, from candidate lemmas, those that form an inductive invariant for all sizes of the parameter sets.
import type { Evaluator } from "../../semantics/evaluator/index.ts";
import type { Expr, NamedExpr, Problem } from "../../core/ir/ir.ts";
import { splitNext } from "../../core/ir/split-next.ts";
import type { OpenConstant } from "../../../encodings/first-order/open-constants.ts";
import { untypedVariables } from "../induction/candidate-states.ts";
import type { GoalSolver } from "../induction/quantified-prover.ts";
import { holdForAll } from "./hold-for-all.ts";
import { NotLifted } from "../../../encodings/first-order/lifted.ts";
import { SizeQuestions } from "../../../encodings/first-order/size-questions.ts";

/** Returns a subset of the claims that is inductive for any size of these sets, and implies the problem's checks.
 *  Houdini drops the claims that are not proved until all are; then the redundant ones are dropped, the last first.
 *  Null if there is no such subset, or if `isOver` became true first. */
export async function partForAll(
  problem: Problem,
  claims: readonly NamedExpr[],
  open: readonly OpenConstant[],
  evaluator: Evaluator,
  solver: GoalSolver,
  isOver: () => boolean,
): Promise<readonly NamedExpr[] | null> {
  const { next, program } = problem;
  if (next === null) return null;
  const queries = new SizeQuestions(problem, open, evaluator, solver.refutes, isOver);
  const actions = splitNext(program, next);
  const initiallyTrue = await provedBy(claims, (claim) => queries.holdsAtFirst(claim));
  const inductive = await houdini(queries, await encodable(queries, initiallyTrue), actions, isOver);
  if (inductive === null || inductive.length === 0) return null;
  const isEnough = async (subset: readonly NamedExpr[]): Promise<boolean> => {
    const [{ name, span }] = subset;
    const candidate = { name, expr: conjunction(subset), span };
    const outcome = await holdForAll(problem, candidate, open, evaluator, solver, isOver);
    return outcome.kind === "holds";
  };
  if (!(await isEnough(inductive))) return null;
  // the validation needs the type of a variable even if no step reads it
  const countUntyped = (subset: readonly NamedExpr[]): number =>
    untypedVariables(program, { ...subset[0], expr: conjunction(subset) }).length;
  let part = inductive;
  for (const claim of [...part].reverse()) {
    if (isOver()) break;
    const rest = part.filter((other) => other !== claim);
    if (rest.length > 0 && countUntyped(rest) === countUntyped(part) && (await isEnough(rest))) part = rest;
  }
  return part;
}

/** Returns the claims that can be encoded in an arbitrary state that satisfies them and the earlier ones. An encoding in
 *  the initial states does not imply that. */
async function encodable(queries: SizeQuestions, claims: readonly NamedExpr[]): Promise<readonly NamedExpr[]> {
  let kept: readonly NamedExpr[] = [];
  for (const claim of claims) {
    const extended = [...kept, claim];
    if (await queries.follows(conjunction(extended), claim).then(() => true, notLifted)) kept = extended;
  }
  return kept;
}

/** Drops the claims that an action is not proved to preserve, until all actions preserve the rest. Returns null if no
 *  claim is left, or if `isOver` became true. */
async function houdini(
  queries: SizeQuestions,
  claims: readonly NamedExpr[],
  actions: readonly { readonly expr: Expr }[],
  isOver: () => boolean,
): Promise<readonly NamedExpr[] | null> {
  let kept = claims;
  for (let countBefore = Infinity; kept.length < countBefore;) {
    countBefore = kept.length;
    for (const { expr } of actions) {
      if (isOver() || kept.length === 0) return null;
      const known = conjunction(kept);
      const primed = kept.map((claim) => ({ ...claim, primed: true }));
      const areAllPreserved = await queries.holdsAfter(known, expr, primed).catch(notLifted);
      if (!areAllPreserved)
        kept = await provedBy(kept, (claim) => queries.holdsAfter(known, expr, [{ ...claim, primed: true }]));
    }
  }
  return kept;
}

const conjunction = (claims: readonly NamedExpr[]): Expr => ({
  kind: "and",
  items: claims.map(({ expr }) => expr),
  span: claims[0].span,
});

/** Returns the claims that `test` proves. One without a first-order encoding counts as unproved. */
async function provedBy(
  claims: readonly NamedExpr[],
  test: (claim: NamedExpr) => Promise<boolean>,
): Promise<readonly NamedExpr[]> {
  const found: NamedExpr[] = [];
  for (const claim of claims) if (await test(claim).catch(notLifted)) found.push(claim);
  return found;
}

/** A rejection handler that turns NotLifted into "not proved". */
function notLifted(error: unknown): false {
  if (error instanceof NotLifted) return false;
  throw error;
}
