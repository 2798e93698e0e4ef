import type { Expr } from "../../core/ir/ir.ts";
import { TRUE, type Term, not } from "../../solver/term/term-table.ts";
import { type Context, fail } from "./context.ts";
import { evaluateBool } from "./evaluate.ts";
import { assume, type Path } from "./path.ts";

/** Called for each branch, with the condition under which it is taken and the context inside it. */
export type VisitBranch = (taken: Term, inside: Context, body: Expr) => void;

/** Interprets IF and CASE, for values and actions alike. Visits the feasible branches in TLC's order: a condition is
 *  evaluated after the branches before it. A CASE without OTHER fails where no guard holds. `at` returns the context
 *  for a path. */
export function visitBranches(
  cx: Context,
  e: Extract<Expr, { kind: "if" | "case" }>,
  visit: VisitBranch,
  at: (path: Path) => Context = (path) => (path === cx.path ? cx : { ...cx, path }),
): void {
  const { terms } = cx.m;
  const arms = e.kind === "if" ? [{ guard: e.condition, value: e.then }] : e.arms;
  const other = e.kind === "if" ? e.else : e.other;
  let path: Path | null = cx.path;
  let noEarlierArm: Term = TRUE;
  for (const { guard, value } of arms) {
    const holds: Term = evaluateBool(at(path), guard);
    const inside = assume(terms, path, holds);
    if (inside !== null) visit(terms.and(noEarlierArm, holds), at(inside), value);
    noEarlierArm = terms.and(noEarlierArm, not(holds));
    path = assume(terms, path, not(holds));
    if (path === null) return;
  }
  if (other === null) fail(at(path), TRUE, "case", e.span);
  else visit(noEarlierArm, at(path), other);
}
