// The conditions that clients of a path assume.
import { evaluate, evaluateBool } from "../../../encodings/tla/index.ts";
import { identical } from "../../../encodings/tla/values/equal.ts";
import { noSpan } from "../../base/span.ts";
import type { Check, Expr } from "../../core/ir/ir.ts";
import { equalValues, type Value } from "../../core/value/index.ts";
import { EvaluationError } from "../../semantics/evaluator/index.ts";
import { not } from "../../solver/term/term-table.ts";
import type { Condition, Scope } from "./move.ts";
import { replayFrom } from "./witness.ts";

/** Unprimed variables have these values, by `VariableId`. A value of another kind is unequal. */
export function hasValues(values: ReadonlyMap<number, Value>, scope: Scope): Condition {
  return {
    scope,
    values,
    encode: (cx) =>
      cx.m.terms.all(
        [...values].map(([id, value]) => identical(cx, cx.state?.[id] ?? cx.m.noValue, cx.m.ground(value), noSpan)),
      ),
    holds: (_, state) => [...values].every(([id, value]) => equalValues(state[id], value)),
  };
}

/** Returns the check by which a replay evaluates the expression of a condition. */
export const checkOf = (expr: Expr, scope: Scope): Check => ({
  name: "the formula",
  expr,
  span: expr.span,
  about: scope,
  role: "required",
});

/** A closed formula is defined, and has this truth value. */
export function hasTruth(expr: Expr, truth: boolean, scope: Scope): Condition {
  const claim = { kind: "violated", check: checkOf(expr, scope) } as const;
  return {
    scope,
    expr,
    encode: (cx) => (truth ? evaluateBool(cx, expr) : not(evaluateBool(cx, expr))),
    holds(levelled, state, next, level) {
      // a true formula is replayed as a step, for which the values of the states are tried as witnesses
      if (truth) return replayFrom(levelled, { next: expr }, [state, next ?? state], { level }).ok;
      return replayFrom(levelled, {}, next === null ? [state] : [state, next], { claim, level }).ok;
    },
  };
}

/** A closed expression is defined, and does not have this value. */
export function differsFrom(expr: Expr, value: Value, scope: Scope): Condition {
  return {
    scope,
    expr,
    encode: (cx) => not(identical(cx, evaluate(cx, expr), cx.m.ground(value), noSpan)),
    holds({ evaluator, atLevel }, state, next, level) {
      atLevel(level);
      try {
        return !equalValues(next === null ? evaluator.state(expr, state) : evaluator.step(expr, state, next), value);
      } catch (error) {
        if (error instanceof EvaluationError) return false;
        throw error;
      }
    },
  };
}
