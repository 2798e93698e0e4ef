import { type Part, unfoldFully } from "../../frontend/config/part.ts";
import type { Expr, Program, VariableId } from "../../core/ir/ir.ts";

/**
 * Whether every non-stuttering step of the spec is a `<<action>>_subscript` step, as in WF_vars(Next): the action
 * unfolds to `next`, and the subscript is a tuple of all variables. The test is syntactic, so it may wrongly return
 * false.
 */
export function isEveryChange(program: Program, next: Expr, action: Part, subscript: Part): boolean {
  const ofAction = unfoldFully(program, action);
  const ofNext = unfoldFully(program, { expr: next, frames: [] });
  // frames are the bindings of enclosing parameters, under which the same text may mean different things
  const hasBindings = ofAction.frames.length + ofNext.frames.length > 0;
  if (ofAction.expr !== ofNext.expr || hasBindings) return false;
  const inSubscript = new Set(variablesIn(program, subscript));
  return !inSubscript.has(null) && program.variables.every(({ id }) => inSubscript.has(id));
}

/** Returns the variables that a subscript lists, looking through names and nested tuples; null for other entries. */
export function variablesIn(program: Program, part: Part): readonly (VariableId | null)[] {
  const { expr, frames } = unfoldFully(program, part);
  if (expr.kind === "variable") return [expr.variable];
  return expr.kind === "tuple" ? expr.elements.flatMap((e) => variablesIn(program, { expr: e, frames })) : [null];
}
