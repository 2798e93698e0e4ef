// A test is not an action. Most formulas that mention a primed variable only compare it with the value that it already has,
// and branching on their disjuncts and quantifiers would multiply the outcomes of everything after them.
import type { Expr, Program } from "../../../src/core/ir/ir.ts";
import { mentionsPrime } from "../../../src/core/ir/mentions-prime.ts";
import { tuning } from "../../../src/runtime/index.ts";
import { type Context, derive, isUnsupported } from "../context.ts";
import { type Binding, bind } from "../environment.ts";
import { evaluate } from "../evaluate.ts";
import { hullSize } from "../operators/intervals.ts";
import { leadsTo, seeThrough, unfold } from "../see-through.ts";
import { reachesRecursion } from "../static.ts";
import { mostElements } from "../values/most-elements.ts";
import { type ActionContext, assigned, at, joins, mayAssign } from "./action.ts";
import { functionBehind } from "./action-select.ts";
import type { Outcome } from "./outcome.ts";

/** Whether the walk through `e` from `start` may reach an assignment to a variable without a value, a call that names the
 *  step, or an \E whose witness is better picked than enumerated. It evaluates only intervals, and errs towards true. */
export function needsBranches(ax: ActionContext, e: Expr, start: Outcome): boolean {
  const unknown = { kind: "value", value: ax.cx.m.noValue } as const;
  // `cases`: the combinations of the enclosing \E
  const search = (cx: Context, part: Expr, cases: number): boolean => {
    if (!mayAssign({ ...ax, cx }, part)) return false;
    if (cx.machine.innerActions?.has(part) === true) return true;
    switch (part.kind) {
      case "and":
      case "or":
        return part.items.some((item) => search(cx, item, cases));
      case "forall":
      case "exists": {
        const sizes = part.kind === "exists" ? part.bindings.map(({ set }) => sizeByForm(cx, set, unknown, cases)) : [];
        const inner = sizes.reduce((product, size) => product * size, cases);
        if (inner > (joins(ax) ? tuning.bounded.maxTestCases : Number.MAX_VALUE)) return true;
        const variables = part.bindings.flatMap(({ variable }) => [variable, ...(variable.tuple ?? [])]);
        return search(
          derive(cx, { env: variables.reduce((env, { id }) => bind(env, id, unknown), cx.env) }),
          part.body,
          inner,
        );
      }
      case "if":
        return search(cx, part.then, cases) || search(cx, part.else, cases);
      case "case":
        return (
          part.arms.some(({ value }) => search(cx, value, cases)) ||
          (part.other !== null && search(cx, part.other, cases))
        );
      case "let":
      case "apply":
      case "local":
      case "apply-local": {
        const inside = unfold({ cx, expr: part });
        return inside === null || search(inside.cx, inside.expr, cases); // a recursive operator is not unfolded
      }
      case "builtin": {
        const [left, right] = part.arguments;
        if (part.operator === "=>") return right.kind !== "lambda" && search(cx, right, cases);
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
  return search(at(ax, start), e, 1);
}

/** Estimates the size of a set, at least 1. It is infinite for subsets, functions and records, whose number grows much
 *  faster than the text. An interval that reads an `unknown` variable, as in `\E a \in 1..9 : \E b \in 1..a`, counts as
 *  `openSize`. Sets in the state count as 1: a pick from them is no cheaper than their cases. */
function sizeByForm(outer: Context, set: Expr, unknown: Binding, openSize: number): number {
  const { cx, expr } = seeThrough(outer, set);
  const size = (part: Expr): number => sizeByForm(cx, part, unknown, openSize);
  const product = (parts: readonly Expr[]): number => parts.reduce((n, part) => n * size(part), 1);
  if (expr.kind === "filter") return size(expr.binding.set);
  if (expr.kind === "map") return product(expr.bindings.map((binding) => binding.set));
  if (expr.kind === "product") return product(expr.factors);
  if (expr.kind === "set") return Math.max(1, expr.elements.length);
  if (expr.kind !== "builtin") return expr.kind === "record-set" ? Infinity : 1;
  if (expr.operator === "SUBSET" || expr.operator === "->") return Infinity;
  if (expr.operator === "..")
    return leadsTo(cx, expr, needsGuards, (binding) => binding === unknown) ? openSize : intervalSize(cx, expr);
  if (expr.operator !== "\\union" && expr.operator !== "\\") return 1;
  return Math.max(...expr.arguments.map((operand) => (operand.kind === "lambda" ? 1 : size(operand))));
}

/** Whether an expression must not be evaluated ahead of the formulas before it: they may assign the primed variable, or
 *  end the recursion. */
const needsGuards = (program: Program, e: Expr): boolean => mentionsPrime(program, e) || reachesRecursion(program, e);

/** The guards around the interval are not assumed, so its failures are ignored. */
function intervalSize(cx: Context, interval: Expr): number {
  try {
    const set = evaluate(derive(cx, { failures: [] }), interval);
    const size = set.kind === "lazy" && set.set.kind === "interval" ? hullSize(cx.m, set.set) : mostElements(cx.m, set);
    // a longer one is eliminated, or else picked
    return size > cx.machine.limits.enumeration ? 1 : Math.max(1, Number(size));
  } catch (error) {
    if (!isUnsupported(error)) throw error;
    return 1;
  }
}
