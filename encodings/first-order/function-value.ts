// The first-order encoding of function constructors, including recursive ones.
import type { Expr } from "../../src/core/ir/ir.ts";
import { each, ground, type Lifted, setOf } from "./lifted.ts";
import { asFunction, type Lifter, type FirstOrderScope } from "./lifter.ts";
import { onceForEachKey } from "./once-for-each-key.ts";
import { foldOfFunction } from "./set-recursion.ts";
import { product } from "./sets.ts";

type FunctionExpr = Extract<Expr, { kind: "function" }>;

/** Returns the value of `[x \in S |-> e]`. The body is encoded lazily, for each key to which the function is
 *  applied. */
export function functionValue(lifter: Lifter, e: FunctionExpr, scope: FirstOrderScope): Lifted {
  const sets = e.bindings.map((b) => lifter.set(b.set, scope));
  const positions = sets.map((_, i) => i + 1);
  // with several bindings, a key is a tuple of their values
  const boundValues = (key: Lifted): readonly Lifted[] =>
    sets.length === 1 ? [key] : positions.map((k) => each(key, (v) => asFunction(v).at(ground(k))));
  const fold = foldOfFunction(lifter, e, scope);
  let bodyScope: FirstOrderScope | undefined;
  return {
    kind: "function",
    domain: sets.length === 1 ? sets[0] : product(positions, sets),
    keys: null,
    at: onceForEachKey(lifter.vocabulary, (key) => {
      if (fold !== null) return fold.over(setOf(key)).value;
      bodyScope ??= scopeOfBody(lifter, e, scope);
      return lifter.value(e.body, lifter.withValues(e.bindings, boundValues(key), bodyScope));
    }),
  };
}

/** Returns the scope with the name of a recursive function bound to its next unfolding. */
export function scopeOfBody(lifter: Lifter, e: FunctionExpr, scope: FirstOrderScope): FirstOrderScope {
  if (e.self === null) return scope;
  const value = functionValue(lifter, e, lifter.unfolded("a function", scope));
  return { ...scope, locals: new Map(scope.locals).set(e.self, { kind: "value", value }) };
}
