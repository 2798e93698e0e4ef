// The first-order encoding of EXCEPT.
import type { Expr } from "../../src/core/ir/ir.ts";
import { no, not, yes } from "./formula.ts";
import { cases, each, functionOf, ground, type Lifted, same, withKeys } from "./lifted.ts";
import type { Lifter, FirstOrderScope } from "./lifter.ts";
import { onceForEachKey } from "./once-for-each-key.ts";

/** Returns the value of `[f EXCEPT ![k] = e, ...]`. The updates apply from left to right, with `@` bound to the old
 *  value. */
export function exceptValue(lifter: Lifter, e: Extract<Expr, { kind: "except" }>, scope: FirstOrderScope): Lifted {
  let result = lifter.value(e.base, scope);
  for (const { path, at, value } of e.updates) {
    const newValue = (old: Lifted): Lifted => {
      const locals = new Map(scope.locals).set(at, { kind: "value", value: old });
      return lifter.value(value, { ...scope, locals });
    };
    result = updated(lifter, result, path, newValue, scope);
  }
  return result;
}

/** Returns `base` with `newValue` applied to its value at the path. */
function updated(
  lifter: Lifter,
  base: Lifted,
  path: readonly Expr[],
  newValue: (old: Lifted) => Lifted,
  scope: FirstOrderScope,
): Lifted {
  if (path.length === 0) return newValue(base);
  const [first, ...rest] = path;
  const updatedKey = lifter.value(first, scope);
  return each(base, (single) => {
    const f = functionOf(single);
    if (f === null) return single; // `failures` covers this case
    const at = (key: Lifted): Lifted => {
      const isUpdated = same(key, updatedKey);
      if (isUpdated === no) return f.at(key);
      const changed = { when: isUpdated, value: updated(lifter, f.at(key), rest, newValue, scope) };
      return cases(isUpdated === yes ? [changed] : [changed, { when: not(isUpdated), value: f.at(key) }]);
    };
    if (f.keys === null) return { ...f, at: onceForEachKey(lifter.vocabulary, at) };
    const values = f.keys.map((key) => at(ground(key)));
    return withKeys(f.keys, values);
  });
}
