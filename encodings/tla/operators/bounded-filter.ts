import type { Binding, Expr } from "../../../src/core/ir/ir.ts";
import { type Context, type Failure, derive } from "../context.ts";
import { evaluate } from "../evaluate.ts";
import { type OpenBody, type Scoped, openBody, operandsOf } from "../see-through.ts";
import { isInfinite } from "../values/infinite.ts";
import { mostElements } from "../values/most-elements.ts";
import type { Sym } from "../values/sym.ts";

/** `{x \in SUBSET S : Cardinality(x) <= n}` and `{q \in Seq(S) : Len(q) <= n}` of a number n, where the set is
 *  infinite or S is large: the set of its small elements, which can be chosen from and need not be listed for that. Null
 *  for every other filter. `isGenerated`: S is large as soon as it has more than `Limits.expansion` subsets. */
export function boundedFilter(cx: Context, binding: Binding, body: Expr, isGenerated = false): Sym | null {
  const open = openBody(cx, binding.variable.id, body);
  const [size, bound] = operandsOf(open, "\\leq") ?? [];
  const kind = size === undefined ? null : measuredBy(open, size);
  if (kind === null || open.isOpen(bound)) return null;
  const failures: Failure[] = [];
  const set = evaluate(derive(cx, { failures }), binding.set);
  if (set.kind !== "lazy" || set.set.kind !== kind) return null;
  const most = evaluate(derive(bound.cx, { failures }), bound.expr);
  if (failures.length > 0 || most.kind !== "ground" || typeof most.value !== "number" || most.value < 0) return null;
  const elements = mostElements(cx.m, set.set.base);
  const isLarge = areFew(most.value, elements) || (isGenerated && 2 ** elements > cx.machine.limits.expansion);
  if (!isInfinite(set) && !isLarge) return null;
  return cx.m.lazy({ kind: "bounded", set, most: most.value });
}

/** If `e` stands for the size of the bound variable, returns the kind of set whose elements have such a size. */
export function measuredBy({ isVariable }: OpenBody, e: Scoped): "powerset" | "sequences" | null {
  if (operandsOf(e, "Cardinality")?.every(isVariable) === true) return "powerset";
  return operandsOf(e, "Len")?.every(isVariable) === true ? "sequences" : null;
}

/** Is it less to choose so many elements of a set, each by the bits of its number, than to choose for each of the set
 *  whether to take it? In a small set it does not matter. */
export const areFew = (count: number, size: number): boolean =>
  size === Infinity || (size > 64 && count * Math.log2(size) < size);
