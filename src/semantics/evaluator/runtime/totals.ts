// Lets the explicit evaluator replay states that hold total functions: functions over an infinite set or a wide
// interval; see NOTE(total functions). Such a function is kept as its constructor and its EXCEPT updates. Its outline
// is the finite function of the updated keys, which is all that the solver's trace contains.
import { domainList, isFunction, rangeList } from "../../../core/value/apply.ts";
import { equalValues } from "../../../core/value/compare.ts";
import { makeFunction, makeSet, modelValue } from "../../../core/value/construct.ts";
import { printValue } from "../../../core/value/print.ts";
import type { FunctionValue, RecordValue, SetValue, TupleValue, Value } from "../../../core/value/value.ts";
import { attempt, demand } from "./demand.ts";
import { isUnlistedFunction, shown } from "./unlisted.ts";
import type { Site } from "./failure.ts";
import type { LazySet } from "./lazy.ts";
import { memberOf } from "./members.ts";

/** Runs evaluations in which states may hold total functions. Precondition: their evaluator is used only within `run`. */
export function withTotals<T>(run: () => T): T {
  demand.keepsTotals = true;
  try {
    return run();
  } finally {
    demand.keepsTotals = false;
  }
}

/** Whether `value` equals `outline` once each total function in it is restricted to the keys of its updates. */
export function fitsOutline(value: Value, outline: Value): boolean {
  const fits = (): boolean => {
    if (!isFunction(value) || !isFunction(outline)) return equalValues(value, outline);
    const [keys, wantedValues] = [domainList(outline), rangeList(outline)];
    const [ownKeys, range] = entriesOf(value);
    if (ownKeys.length !== keys.length || !ownKeys.every((key, i) => equalValues(key, keys[i]))) return false;
    return range.every((part, i) => fitsOutline(part, wantedValues[i]));
  };
  return attempt(fits, () => false);
}

/** Returns the value with each total function replaced by its summary; see `isSummaryName`. */
export function summarized(value: Value): Value {
  if (!isFunction(value)) return shown(value);
  const [keys, range] = entriesOf(value);
  const entries = keys.map((key, i) => [key, summarized(range[i])] as const);
  if (!isUnlistedFunction(value)) return makeFunction(entries);
  const updates = entries.map(([key, part]) => `![${printValue(key)}] = ${printValue(part)}`);
  return modelValue(updates.length === 0 ? value.text() : `[${value.text()} EXCEPT ${updates.join(", ")}]`);
}

/** Returns the keys of a function in ascending order, and their values. For a total function, only the updated keys. */
function entriesOf(f: FunctionValue | RecordValue | TupleValue): readonly [readonly Value[], readonly Value[]] {
  if (!isUnlistedFunction(f)) return [domainList(f), rangeList(f)];
  const keys = makeSet(f.lazy.updatedKeys).elements;
  return [keys, keys.map((key) => f.lazy.apply(key, -1))];
}

/** Whether a total function is known to have a value outside `range`, at an updated key or a small one. */
export function leavesRange(f: Value, range: SetValue | LazySet, site: Site): boolean {
  if (typeof f !== "object" || !isUnlistedFunction(f)) return false;
  return [...f.lazy.updatedKeys, 0, 1, ""].some((key) =>
    attempt(
      () => !memberOf(f.lazy.apply(key, site), range, site),
      () => false,
    ),
  );
}
