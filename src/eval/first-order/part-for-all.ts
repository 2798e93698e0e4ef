import type { Evaluator } from "../explicit/index.ts";
import type { Expr, NamedExpr, Problem } from "../../core/ir/ir.ts";
import { splitNext } from "../../core/ir/split-next.ts";
import type { FreeSet } from "./free-sets.ts";
import { holdForAll } from "./hold-for-all.ts";
import { NotLifted } from "./lifted.ts";
import { SizeQuestions } from "./size-questions.ts";
import type { Refuted } from "./sorts.ts";

/** Returns a subset of the claims that is inductive for any size of these sets, and implies the problem's checks.
 *  Houdini drops the claims that are not proved until all are; then the redundant ones are dropped, the last first.
 *  Null if there is no such subset, or if `isOver` became true first. */
export async function partForAll(
  problem: Problem,
  claims: readonly NamedExpr[],
  open: readonly FreeSet[],
  evaluator: Evaluator,
  refuted: Refuted,
  isOver: () => boolean,
): Promise<readonly NamedExpr[] | null> {
  const { next, program } = problem;
  if (next === null) return null;
  const queries = new SizeQuestions(problem, open, evaluator, refuted, isOver);
  const actions = splitNext(program, next);
  const holding = await provedBy(claims, (claim) => queries.holdsAtFirst(claim));
  // a claim that can be encoded in the initial states may still have no encoding in an arbitrary state
  let part: readonly NamedExpr[] = [];
  for (const claim of holding) {
    const more = [...part, claim];
    if (await queries.follows(conjunction(more), claim).then(() => true, notLifted)) part = more;
  }
  for (let before = Infinity; part.length < before; ) {
    before = part.length;
    for (const { expr } of actions) {
      if (isOver() || part.length === 0) return null;
      const known = conjunction(part);
      const after = part.map((claim) => ({ ...claim, primed: true }));
      const isKept = await queries.holdsAfter(known, expr, after).catch(notLifted);
      if (!isKept)
        part = await provedBy(part, (claim) => queries.holdsAfter(known, expr, [{ ...claim, primed: true }]));
    }
  }
  const isEnough = async (subset: readonly NamedExpr[]): Promise<boolean> => {
    if (subset.length === 0) return false;
    const [{ name, span }] = subset;
    return (
      (await holdForAll(problem, { name, expr: conjunction(subset), span }, open, evaluator, refuted, isOver)).kind ===
      "holds"
    );
  };
  if (!(await isEnough(part))) return null;
  for (const claim of [...part].reverse()) {
    if (isOver()) break;
    const rest = part.filter((other) => other !== claim);
    if (await isEnough(rest)) part = rest;
  }
  return part;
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

function notLifted(error: unknown): false {
  if (error instanceof NotLifted) return false;
  throw error;
}
