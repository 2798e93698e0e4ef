import { type Part, unfoldFully } from "../../frontend/config/part.ts";
import type { Expr, Program, VariableId } from "../../core/ir/ir.ts";

/**
 * Whether every non-stuttering step of the spec is a `<<action>>_subscript` step, as in WF_vars(Next): the action
 * unfolds to `next`, and the subscript is a tuple of all variables. The test is syntactic, so it may wrongly return
 * false.
 */
export function isEveryChange(program: Program, next: Expr, action: Part, subscript: Part): boolean {
  const [one, other] = [unfoldFully(program, action), unfoldFully(program, { expr: next, frames: [] })];
  // the same text may mean different things under parameters
  if (one.expr !== other.expr || one.frames.length + other.frames.length > 0) return false;
  const found = new Set(variablesIn(program, subscript));
  return program.variables.every(({ id }) => found.has(id));
}

function variablesIn(program: Program, part: Part): readonly VariableId[] {
  const { expr, frames } = unfoldFully(program, part);
  if (expr.kind === "variable") return [expr.variable];
  return expr.kind === "tuple" ? expr.elements.flatMap((e) => variablesIn(program, { expr: e, frames })) : [];
}
