// A test is not an action. Most formulas that mention a primed variable only compare it with the value that it already has,
// and branching on their disjuncts and quantifiers would multiply the outcomes of everything after them.
import type { Expr } from "../../../src/core/ir/ir.ts";
import { type Context, derive } from "../context.ts";
import { bind } from "../environment.ts";
import { seeThrough, unfold } from "../see-through.ts";
import { type ActionContext, assigned, mayAssign } from "./action.ts";
import { functionBehind } from "./action-select.ts";
import type { Outcome } from "./outcome.ts";

/** Whether the walk through `e` from `start` may reach an assignment to a variable without a value, a call that names the
 *  step, or an \E whose witness is better picked than enumerated. It evaluates nothing, and errs towards true. */
export function needsBranches(ax: ActionContext, e: Expr, start: Outcome): boolean {
  const unknown = { kind: "value", value: ax.cx.m.noValue } as const;
  const search = (cx: Context, part: Expr): boolean => {
    if (!mayAssign({ ...ax, cx }, part)) return false;
    if (cx.machine.innerActions?.has(part) === true) return true;
    switch (part.kind) {
      case "and":
      case "or":
        return part.items.some((item) => search(cx, item));
      case "forall":
      case "exists": {
        if (part.kind === "exists" && part.bindings.some(({ set }) => isLazyByForm(cx, set))) return true;
        const variables = part.bindings.flatMap(({ variable }) => [variable, ...(variable.tuple ?? [])]);
        return search(
          derive(cx, { env: variables.reduce((env, { id }) => bind(env, id, unknown), cx.env) }),
          part.body,
        );
      }
      case "if":
        return search(cx, part.then) || search(cx, part.else);
      case "case":
        return part.arms.some(({ value }) => search(cx, value)) || (part.other !== null && search(cx, part.other));
      case "let":
      case "apply":
      case "local":
      case "apply-local": {
        const inside = unfold({ cx, expr: part });
        return inside === null || search(inside.cx, inside.expr); // a recursive operator is not unfolded
      }
      case "builtin": {
        const [left, right] = part.arguments;
        if (part.operator === "=>") return right.kind !== "lambda" && search(cx, right);
        if (!["=", "\\in", "\\subseteq"].includes(part.operator)) return part.operator === "\\cdot";
        const variable = left.kind === "lambda" ? null : assigned({ ...ax, cx }, left, cx.env, !ax.init);
        return variable !== null && start.values[variable] === null;
      }
      case "select":
        return functionBehind(cx, part.function) !== null;
      default:
        return part.kind === "unchanged" || part.kind === "box-action" || part.kind === "angle-action";
    }
  };
  return search(ax.cx, e);
}

/** Whether a set is built from subsets, functions or records, whose number grows much faster than the text. */
function isLazyByForm(outer: Context, set: Expr): boolean {
  const { cx, expr } = seeThrough(outer, set);
  const isLazy = (part: Expr): boolean => isLazyByForm(cx, part);
  if (expr.kind === "filter") return isLazy(expr.binding.set);
  if (expr.kind === "map") return expr.bindings.some((binding) => isLazy(binding.set));
  if (expr.kind === "product") return expr.factors.some(isLazy);
  if (expr.kind !== "builtin") return expr.kind === "record-set";
  if (expr.operator === "SUBSET" || expr.operator === "->") return true;
  return ["\\union", "\\"].includes(expr.operator) && expr.arguments.some((x) => x.kind !== "lambda" && isLazy(x));
}
