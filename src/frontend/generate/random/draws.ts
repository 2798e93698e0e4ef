// A draw is a call of a random operator, such as RandomElement or RandomSubset. This file gives the set of values that
// each may return, so that the draw can be replaced by a nondeterministic choice from that set.
import { call, conditional, junction, literal, local } from "../../../core/ir/build.ts";
import { effectOf } from "../../../core/ir/effects.ts";
import type { Argument, BoundVariable, Expr, Program } from "../../../core/ir/ir.ts";
import { emptinessOf, unused } from "../index.ts";

export type Draw = Extract<Expr, { kind: "builtin" }>;

export const isDraw = (e: Argument): boolean => effectOf(e) === "random";

const operandsOf = (draw: Draw): readonly Expr[] => draw.arguments.filter((a) => a.kind !== "lambda");

/**
 * Returns a non-empty set for the variable `chosen`, and the value of the draw in terms of that variable. Returns null
 * for an operator that cannot be rewritten. Where the draw would be an error, the value is still a draw, so the error
 * is preserved. `bound` is a fresh variable.
 */
export function choiceOf(
  program: Program,
  draw: Draw,
  chosen: BoundVariable,
  bound: BoundVariable,
): { readonly set: Expr; readonly value: Expr } | null {
  const { span } = draw;
  const [first, second] = operandsOf(draw);
  if (draw.operator === "RandomElement") {
    if (first.kind === "set" && first.elements.length === 0) return null;
    const isEmpty = emptinessOf(program, first);
    if (isEmpty === null) return { set: first, value: local(chosen) };
    const failure: Expr = { ...draw, arguments: [{ kind: "set", elements: [], span }] };
    return { set: conditional(isEmpty, unused, first), value: conditional(isEmpty, failure, local(chosen)) };
  }
  if (draw.operator !== "RandomSubset") return null;
  // RandomSubset(k, S) is a subset of S with k elements, or all of S if that is smaller
  const size = call("Cardinality", local(bound));
  const isNegative = call("<", first, literal(0));
  const isWhole = junction("and", [call("<", size, first), call("=", size, call("Cardinality", second))]);
  const body = junction("or", [isNegative, call("=", size, first), isWhole]);
  return {
    set: { kind: "filter", binding: { variable: bound, set: { ...call("SUBSET", second), span } }, body, span },
    value: conditional(isNegative, draw, local(chosen)),
  };
}

/**
 * Returns the union of all sets that `e` may draw; null unless it is a RandomSubset or RandomSetOfSubsets. If an
 * element is then chosen from the drawn set, only this union matters. For unusual arguments, such as a count of 0, the
 * result evaluates to the draw itself.
 */
export function unionOfDraws(e: Argument): Expr | null {
  if (e.kind !== "builtin" || (e.operator !== "RandomSubset" && e.operator !== "RandomSetOfSubsets")) return null;
  const [count, second, third] = operandsOf(e);
  const isPositive = (n: Expr): Expr => call("<", literal(0), n);
  if (e.operator === "RandomSubset") return conditional(isPositive(count), second, e);
  const isUsual = junction("and", [
    isPositive(count),
    isPositive(second),
    call("<", second, call("Cardinality", third)),
  ]);
  return conditional(isUsual, { ...call("SUBSET", third), span: e.span }, e);
}
