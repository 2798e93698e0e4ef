import { resetBetweenCalls } from "../../runtime/index.ts";
import { domainList, equalValues, rangeList } from "./compare.ts";
import { setOfSorted } from "./construct.ts";
import { ListIndex, searchSorted } from "./list-index.ts";
import { FunctionNode, ListNode } from "./nodes.ts";
import type { FunctionValue, ModelValue, RecordValue, SetValue, TupleValue, Value } from "./value.ts";

export { domainList, rangeList };

/** Whether the value is a function in TLA+'s sense: sequences and records are. */
export function isFunction(value: Value): value is FunctionValue | RecordValue | TupleValue {
  return typeof value === "object" && (value.kind === "tuple" || value.kind === "record" || value.kind === "function");
}

/** `f[argument]`, or undefined outside the domain. Logarithmic in the size of the domain, constant for tuples. */
export function applyFunction(f: FunctionValue | RecordValue | TupleValue, argument: Value): Value | undefined {
  switch (f.kind) {
    case "tuple":
      return typeof argument === "number" ? f.elements[argument - 1] : undefined;
    case "record": {
      const at = typeof argument === "string" ? f.fields.indexOf(argument) : -1;
      return at < 0 ? undefined : f.values[at];
    }
    case "function": {
      const at = indexOfKey(f, argument);
      return at < 0 ? undefined : f.values[at];
    }
  }
}

/** The position of an argument among the keys, or -1. */
export function indexOfKey(f: FunctionValue, argument: Value): number {
  if (f.keys.length <= 8 || typeof argument !== "object" || !(f instanceof FunctionNode))
    return indexOfSorted(f.keys, argument);
  let index = FunctionNode.index(f);
  if (index === null) FunctionNode.keepIndex(f, (index = indexOfDomain(f.keys)));
  return index.find(argument);
}

/** Functions that are built over one set share its list. */
let recentDomains: readonly { readonly keys: readonly Value[]; readonly index: ListIndex }[] = [];
resetBetweenCalls(() => {
  recentDomains = [];
});

function indexOfDomain(keys: readonly Value[]): ListIndex {
  for (const recent of recentDomains) if (recent.keys === keys) return recent.index;
  const index = new ListIndex(keys);
  recentDomains = [{ keys, index }, ...recentDomains.slice(0, 7)];
  return index;
}

/** The position of an element, or -1. */
export function indexOfElement(set: SetValue, value: Value): number {
  if (set.elements.length <= 8 || typeof value !== "object" || !(set instanceof ListNode))
    return indexOfSorted(set.elements, value);
  let index = ListNode.index(set);
  if (index === null) ListNode.keepIndex(set, (index = new ListIndex(set.elements)));
  return index.find(value);
}

/** The position of `value` in a strictly ascending list, or -1. */
export function indexOfSorted(list: readonly Value[], value: Value): number {
  if (list.length > 8) return searchSorted(list, value);
  if (typeof value === "bigint") return list.indexOf(value);
  if (typeof value !== "object" || value.kind === "model") {
    for (let i = 0; i < list.length; i++) if (list[i] === value) return i;
    return -1;
  }
  for (let i = 0; i < list.length; i++) if (equalValues(list[i], value)) return i;
  return -1;
}

/** Whether `value` is an element. */
export function isElement(value: Value, set: SetValue): boolean {
  return indexOfElement(set, value) >= 0;
}

/** DOMAIN f. */
export function domainOf(f: FunctionValue | RecordValue | TupleValue): SetValue {
  return setOfSorted(domainList(f));
}

/** What is inside of a value under the keys of `path`; undefined where there is no such place. */
export function valueAt(value: Value, path: readonly Value[]): Value | undefined {
  return path.reduce<Value | undefined>(
    (v, key) => (typeof v === "object" && isFunction(v) ? applyFunction(v, key) : undefined),
    value,
  );
}

type Atom = Exclude<Value, object> | ModelValue;

/** Returns the scalars and model values in a value, with repetitions. A function's arguments precede its values. */
export function atomsIn(value: Value): readonly Atom[] {
  if (typeof value !== "object" || value.kind === "model") return [value];
  return (value.kind === "set" ? value.elements : [...domainList(value), ...rangeList(value)]).flatMap(atomsIn);
}

/** Whether an element, an argument or a value passes the test. Field names and indices are not tested. */
export function somePart(value: Exclude<Value, Atom>, test: (part: Value) => boolean): boolean {
  if (value.kind === "set" || value.kind === "tuple") return value.elements.some(test);
  return (value.kind === "function" && value.keys.some(test)) || value.values.some(test);
}
