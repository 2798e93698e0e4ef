import type { Evaluator } from "../explicit/index.ts";
import type { Expr, NamedExpr, Problem } from "../../core/ir/ir.ts";
import { splitNext } from "../../core/ir/split-next.ts";
import type { FreeSet } from "./free-sets.ts";
import { holdForAll } from "./hold-for-all.ts";
import { NotLifted } from "./lifted.ts";
import { SizeQuestions } from "./size-questions.ts";
import type { Refuted } from "./sorts.ts";

/** The claims that together are an invariant for any number of elements of these sets, and imply what the problem asks
 *  for: those that are not shown are dropped until all are (Houdini), and then those that the others do without, the last
 *  ones first. Null: there is no such part, or `isOver` was true before it was found. */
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
  const questions = new SizeQuestions(problem, open, evaluator, refuted, isOver);
  const actions = splitNext(program, next);
  const holding = await shown(claims, (claim) => questions.holdsAtFirst(claim));
  // what can be said of the initial states may still have no counterpart elsewhere
  let part: readonly NamedExpr[] = [];
  for (const claim of holding) {
    const more = [...part, claim];
    if (await questions.follows(together(more), claim).then(() => true, notLifted)) part = more;
  }
  for (let before = Infinity; part.length < before; ) {
    before = part.length;
    for (const { expr } of actions) {
      if (isOver() || part.length === 0) return null;
      const known = together(part);
      const after = part.map((claim) => ({ ...claim, primed: true }));
      const isKept = await questions.holdsAfter(known, expr, after).catch(notLifted);
      if (!isKept) part = await shown(part, (claim) => questions.holdsAfter(known, expr, [{ ...claim, primed: true }]));
    }
  }
  const isEnough = async (some: readonly NamedExpr[]): Promise<boolean> => {
    if (some.length === 0) return false;
    const [{ name, span }] = some;
    return (
      (await holdForAll(problem, { name, expr: together(some), span }, open, evaluator, refuted, isOver)).kind ===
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

const together = (claims: readonly NamedExpr[]): Expr => ({
  kind: "and",
  items: claims.map(({ expr }) => expr),
  span: claims[0].span,
});

/** Those of the claims that are shown; what has no counterpart in logic is not. */
async function shown(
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
