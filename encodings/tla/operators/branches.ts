// The control flow of IF and CASE in the symbolic evaluator. A path is the conjunction of the conditions under which an
// expression is evaluated; a branch whose path is contradictory is not visited.
import type { Expr } from "../../../src/core/ir/ir.ts";
import { TRUE, type Term, not } from "../../../src/solver/term/term-table.ts";
import { type Context, derive, fail } from "../context.ts";
import { evaluateBool } from "../evaluate.ts";
import { assume, type Path } from "../path.ts";

/** Called for each branch, with the condition under which it is taken and the context inside it. */
export type VisitBranch = (taken: Term, inside: Context, body: Expr) => void;

/** Visits the branches of an IF or CASE, for values and actions alike. The order is TLC's: a condition is evaluated
 *  after the branches before it. A CASE without OTHER fails where no guard holds. `contextAt` returns the context for a
 *  path. */
export function visitBranches(
  cx: Context,
  e: Extract<Expr, { kind: "if" | "case" }>,
  visit: VisitBranch,
  contextAt: (path: Path) => Context = (path) => (path === cx.path ? cx : derive(cx, { path })),
): void {
  const { terms } = cx.m;
  const arms = e.kind === "if" ? [{ guard: e.condition, value: e.then }] : e.arms;
  const other = e.kind === "if" ? e.else : e.other;
  let path: Path | null = cx.path;
  let noEarlierArm: Term = TRUE;
  for (const { guard, value } of arms) {
    const holds: Term = evaluateBool(contextAt(path), guard);
    const inside = assume(terms, path, holds);
    if (inside !== null) visit(terms.and(noEarlierArm, holds), contextAt(inside), value);
    noEarlierArm = terms.and(noEarlierArm, not(holds));
    path = assume(terms, path, not(holds));
    if (path === null) return;
  }
  if (other === null) fail(contextAt(path), TRUE, "case", e.span);
  else visit(noEarlierArm, contextAt(path), other);
}
