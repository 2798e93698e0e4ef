import { type Part, unfold, unfoldFully } from "../../frontend/config/part.ts";
import type { Expr, Program, VariableId } from "../../core/ir/ir.ts";

/** The variables whose next value an action determines on some path; true for those that it may change. */
export type AssignedVariables = ReadonlyMap<VariableId, boolean>;

/** The operators that determine a primed variable on their left side. */
const assignmentOperators = ["=", "\\in", "\\subseteq"];

/** In the IR, constants have level 0, state functions level 1 and actions level 2. */
const actionLevel = 2;

/** Collects `x' = e`, `x' \in S` and UNCHANGED from the text of an action, without evaluating it. It looks through
 *  definitions (`unfold`), except recursive ones. A `Part` is an expression together with its scope. */
export function assignedVariables(program: Program, action: Part): AssignedVariables {
  const found = new Map<VariableId, boolean>();
  const assign = (target: Part, changes: boolean): void => {
    const { expr, frames } = unfoldFully(program, target);
    if (expr.kind === "variable") found.set(expr.variable, changes || found.get(expr.variable) === true);
    if (expr.kind === "tuple") for (const element of expr.elements) assign({ expr: element, frames }, changes);
  };
  const visit = (part: Part): void => {
    const { expr, frames } = part;
    if (expr.kind === "unchanged") return assign({ expr: expr.body, frames }, false);
    if (expr.kind === "builtin" && assignmentOperators.includes(expr.operator)) {
      const [left] = expr.arguments;
      const target = left.kind === "lambda" ? null : unfoldFully(program, { expr: left, frames });
      if (target?.expr.kind === "prime") assign({ expr: target.expr.body, frames: target.frames }, true);
      return;
    }
    const cannotAssign =
      expr.kind === "apply" && expr.arguments.length === 0 && program.definitions[expr.definition].level < actionLevel;
    const unfolded = cannotAssign ? null : unfold(program, part);
    if (unfolded !== null) return visit(unfolded);
    for (const inner of subactions(expr)) visit({ expr: inner, frames });
  };
  visit(action);
  return found;
}

/** Returns the direct subexpressions of an action that are actions themselves. */
export function subactions(expr: Expr): readonly Expr[] {
  switch (expr.kind) {
    case "and":
    case "or":
      return expr.items;
    case "exists":
    case "forall":
      return [expr.body];
    case "if":
      return [expr.then, expr.else];
    case "case":
      return [...expr.arms.map(({ value }) => value), ...(expr.other === null ? [] : [expr.other])];
    case "box-action":
    case "angle-action":
      return [expr.action];
    default:
      return [];
  }
}

/** Whether the action may change a variable. */
export function mayChange(assigned: AssignedVariables): boolean {
  return [...assigned.values()].includes(true);
}
