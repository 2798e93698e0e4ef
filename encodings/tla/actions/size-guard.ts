// Makes a choice from an infinite set of sequences or subsets finite, if the action itself bounds the size of the
// chosen value.
import type { Expr, LocalId } from "../../../src/core/ir/ir.ts";
import { mentionsPrime } from "../../../src/core/ir/mentions-prime.ts";
import { type Context, type Failure, derive } from "../context.ts";
import { evaluate } from "../evaluate.ts";
import { measuredBy } from "../operators/bounded-filter.ts";
import { type OpenBody, type Scoped, conjunctsOf, leadsTo, openBody, operandsOf } from "../see-through.ts";
import { mentionsVariable, readsRegisters } from "../static.ts";
import { isInfinite } from "../values/infinite.ts";
import type { Sym } from "../values/sym.ts";
import { unwindingLimit } from "../unwinding.ts";

/** Narrows the set of `\E x \in set : body`. Suppose that `set` is Seq(S) or an infinite SUBSET S, and that the body
 *  starts with `Len(x) <= n`, `Cardinality(x) \in 1..n` or the like. Then it returns the elements of size at most n;
 *  otherwise `set`.
 *
 *  Precondition: only comparisons of the size with constants precede that conjunct, so no larger element gives a step
 *  or an error. */
export function withinSizeGuard(cx: Context, set: Sym, variable: LocalId, body: Expr): Sym {
  if (set.kind !== "lazy" || !isInfinite(set)) return set;
  const open = openBody(cx, variable, body);
  for (const conjunct of conjunctsOf(open)) {
    const maxSize = upperBound(open, conjunct, set.set.kind);
    if (maxSize === null) break;
    if (maxSize === Infinity) continue;
    const exceedsSizeLimit = maxSize > cx.machine.limits.size;
    return exceedsSizeLimit && unwindingLimit(cx) === 0
      ? set
      : cx.m.lazy({ kind: "bounded", set, most: Math.max(0, maxSize) });
  }
  return set;
}

/** Returns the largest size that satisfies a conjunct, which is `Infinity` for a lower bound. Returns null unless it
 *  compares the size of the variable, an element of a set of this kind, with constants. */
function upperBound(open: OpenBody, conjunct: Scoped, kind: string): number | null {
  if (conjunct.expr.kind !== "builtin") return null;
  const { operator } = conjunct.expr;
  const [left, right] = operandsOf(conjunct, operator) ?? [];
  if (right === undefined || measuredBy(open, left) !== kind) return null;
  if (operator === "\\in") {
    const ends = (operandsOf(right, "..") ?? []).map((end) => numberOf(open, end));
    return ends.includes(null) ? null : (ends[1] ?? null);
  }
  const n = numberOf(open, right);
  if (n === null) return null;
  if (operator === "\\leq" || operator === "=") return n;
  if (operator === "<") return n - 1;
  return operator === ">" || operator === "\\geq" ? Infinity : null;
}

/** The value of an expression that does not depend on the state or the choice, if it is an integer. */
function numberOf({ isOpen }: OpenBody, e: Scoped): number | null {
  if (isOpen(e) || [mentionsVariable, mentionsPrime, readsRegisters].some((test) => leadsTo(e.cx, e.expr, test)))
    return null;
  const failures: Failure[] = [];
  const value = evaluate(derive(e.cx, { failures }), e.expr);
  return failures.length === 0 && value.kind === "ground" && typeof value.value === "number" ? value.value : null;
}
