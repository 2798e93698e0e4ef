import {
  domainList,
  equalValues,
  isElement,
  isFunction,
  isInteger,
  makeSet,
  rangeList,
  type SetValue,
  type Value,
} from "../../../core/value/index.ts";
import type { StateType, Variant } from "../../../frontend/types/state-type.ts";
import { spend, ticks } from "../../../runtime/index.ts";
import { isField } from "../../../core/ir/value-expression.ts";

/** A sequence that was seen with more elements than this is treated as unbounded. */
const maxBoundedLength = 5;

type Mapping = Parameters<typeof domainList>[0];

export const isSubset = (a: SetValue, b: SetValue): boolean => a.elements.every((v) => isElement(v, b));

/**
 * Infers a type that contains the sampled values. A type is a union of variants, with one for each kind of value.
 * `named` has the small constant sets of the spec, smallest first; a finite variant is widened to one of them.
 */
export function typeOf(values: readonly Value[], named: readonly SetValue[]): StateType {
  spend(values.length * ticks.element);
  const numbers = values.filter(isInteger);
  const sets = values.filter((v) => typeof v === "object" && v.kind === "set");
  const atoms = values.filter((v) => (typeof v === "object" ? v.kind === "model" : !isInteger(v)));
  // integers count as finite if they are more than half of a constant set, as process numbers are
  const fillsNamedSet = named.some(
    (set) => isSubset(makeSet(numbers), set) && 2 * new Set(numbers).size > set.elements.length,
  );
  const finite = (some: readonly Value[]): Variant => ({ kind: "finite", values: enclosing(makeSet(some), named) });
  const found: Variant[] = [];
  if (atoms.length > 0) found.push(finite(atoms.every((v) => typeof v === "boolean") ? [false, true] : atoms));
  if (fillsNamedSet) found.push(finite(numbers));
  else if (numbers.length > 0) found.push({ kind: "integers", isNatural: numbers.every((n) => n >= 0) });
  if (sets.length > 0)
    found.push({
      kind: "set",
      element: typeOf(
        sets.flatMap((set) => set.elements),
        named,
      ),
    });
  return [...found, ...functionTypes(values.filter(isFunction), named)];
}

/**
 * Returns the smallest named set that contains the values, or else the values. A single value is not widened, since it
 * is more likely a tag than a sample of a set.
 */
const enclosing = (values: SetValue, named: readonly SetValue[]): SetValue =>
  (values.elements.length > 1 ? named.find((set) => isSubset(values, set)) : undefined) ?? values;

/** Classifies function values as a sequence, as records or tuples with a type per field, or as a function with a single
 *  range type. */
function functionTypes(functions: readonly Mapping[], named: readonly SetValue[]): StateType {
  if (functions.length === 0) return [];
  const keys = makeSet(functions.flatMap(domainList));
  const { length } = keys.elements;
  const isPartial = functions.some((f) => domainList(f).length < length);
  const range = (): StateType => typeOf(functions.flatMap(rangeList), named);
  const hasNamedDomain = named.some((set) => equalValues(set, keys));
  if (functions.every((f) => f.kind === "tuple")) {
    if (isPartial || length === 0)
      return [{ kind: "sequence", element: range(), maxLength: length > maxBoundedLength ? undefined : length }];
    if (length > 1 && (range().length > 1 || !hasNamedDomain)) return [recordType(functions, named)];
  }
  if (!hasNamedDomain && functions.every((f) => f.kind === "record" && f.fields.every(isField))) {
    const fieldsOf = (f: Mapping): string => domainList(f).join();
    const kinds = [...new Set(functions.map(fieldsOf))].sort();
    return kinds.map((kind) =>
      recordType(
        functions.filter((f) => fieldsOf(f) === kind),
        named,
      ),
    );
  }
  return [{ kind: "function", keys: isPartial ? enclosing(keys, named) : keys, range: range(), isPartial }];
}

function recordType(records: readonly Mapping[], named: readonly SetValue[]): Variant {
  const keys = domainList(records[0]);
  return {
    kind: "record",
    keys,
    fields: keys.map((_, i) =>
      typeOf(
        records.map((r) => rangeList(r)[i]),
        named,
      ),
    ),
  };
}

/** Whether a value of some type belongs to this variant of it. */
export function isOfVariant(v: Value, variant: Variant): boolean {
  if (variant.kind === "finite") return isElement(v, variant.values);
  if (variant.kind === "integers") return isInteger(v);
  if (variant.kind === "set") return typeof v === "object" && v.kind === "set";
  if (!isFunction(v) || variant.kind !== "record" || variant.isOpen === true) return isFunction(v);
  const keys = domainList(v);
  return keys.length === variant.keys.length && keys.every((key, i) => key === variant.keys[i]);
}
