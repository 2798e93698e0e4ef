import type { Argument, Binding, Expr } from "../../../src/core/ir/ir.ts";
import type { Context } from "../context.ts";
import { seeThrough } from "../see-through.ts";

/** `{x \in S : P}` or `{e : x \in S}` as written somewhere: the expression, and the context to evaluate its parts in.
 *  `union`: it is the sets of `{e : x \in S}` whose elements are meant, as in `UNION {[d -> R] : d \in SUBSET K}`. */
export interface Comprehension {
  readonly cx: Context;
  readonly kind: "filter" | "map";
  readonly union: boolean;
  readonly bindings: readonly Binding[];
  readonly body: Expr;
}

/** The comprehension that `written` stands for; null if it is something else. Membership and picking then need not
 *  enumerate S (TLC does not either). */
export function comprehensionOf(outer: Context, written: Expr): Comprehension | null {
  const { cx, expr: e } = seeThrough(outer, written);
  switch (e.kind) {
    case "filter":
      return { cx, kind: "filter", union: false, bindings: [e.binding], body: e.body };
    case "map":
      return { cx, kind: "map", union: false, bindings: e.bindings, body: e.body };
    case "builtin":
      return e.operator === "UNION" && e.isLazy !== true ? unionOf(cx, e.arguments[0]) : null;
    default:
      return null;
  }
}

function unionOf(cx: Context, of: Argument): Comprehension | null {
  const sets = of.kind === "lambda" ? null : comprehensionOf(cx, of);
  return sets === null || sets.kind !== "map" || sets.union ? null : { ...sets, union: true };
}
