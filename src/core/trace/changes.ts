import { compareValues, equalValues, makeFunction, printValue, shownRecord } from "../value/index.ts";
import { notation } from "../value/notation.ts";
import type { TupleValue, Value } from "../value/value.ts";
import { isIdentifier } from "./identifier.ts";

/** One place inside a value that differs between two states: the keys of `path` select it (none: the value itself). */
export type Change = { readonly path: readonly Value[] } & (
  | { readonly kind: "becomes"; readonly before: Value; readonly after: Value }
  /** The last key of `path` was not in the domain before, or is not in it any more. */
  | { readonly kind: "new"; readonly value: Value }
  | { readonly kind: "gone" }
  /** Of a set; of a function with long keys, such as a bag of messages, functions of one key. `all`: what there was. */
  | { readonly kind: "gains"; readonly elements: readonly Value[] }
  | { readonly kind: "loses"; readonly elements: readonly Value[]; readonly all: readonly Value[] }
  /** A sequence without its first elements. */
  | { readonly kind: "drops"; readonly elements: readonly Value[] }
);

/** How `after` differs from `before`, from the outside in and in the order of keys: records, functions and sequences of
 *  one domain are compared field by field, sets by what they gain and lose; anything else is one change. Equal values
 *  have none. */
export function changesOf(before: Value, after: Value): readonly Change[] {
  return collect([], before, after);
}

type Path = Change["path"];

function collect(path: Path, before: Value, after: Value): readonly Change[] {
  if (equalValues(before, after)) return [];
  if (typeof before === "object" && typeof after === "object") {
    if (before.kind === "set" && after.kind === "set") return setChanges(path, before.elements, after.elements);
    if (before.kind === "tuple" && after.kind === "tuple") {
      const dropped = dropsOf(before, after);
      if ((dropped > 0 || before.elements.length !== after.elements.length) && !isLong(before, after))
        return [{ path, kind: "becomes", before, after }];
      const kept = before.elements.length - dropped;
      const added = after.elements.slice(kept).map((value, i): Change => {
        return { path: [...path, kept + i + 1], kind: "new", value };
      });
      if (dropped > 0) return [{ path, kind: "drops", elements: before.elements.slice(0, dropped) }, ...added];
      if (before.elements.length === after.elements.length) return elementChanges(path, before, after);
    }
    const left = mappingOf(before);
    const right = mappingOf(after);
    if (left !== null && right !== null) {
      if ([...left.keys, ...right.keys].some((key) => isLong(key))) return entryChanges(path, left, right);
      if (sharesKeys(left, right)) return mappingChanges(path, left, right);
    }
  }
  return [{ path, kind: "becomes", before, after }];
}

/** The changes between sequences of one length. It allocates nothing for an unchanged element. */
function elementChanges(
  path: Path,
  { elements: before }: TupleValue,
  { elements: after }: TupleValue,
): readonly Change[] {
  const changes: Change[] = [];
  for (let i = 0; i < after.length; i++)
    if (before[i] !== after[i])
      for (const change of collect([...path, i + 1], before[i], after[i])) changes.push(change);
  return changes;
}

function setChanges(path: Path, before: readonly Value[], after: readonly Value[]): readonly Change[] {
  const gained = difference(after, before);
  const lost = difference(before, after);
  return gainsAndLosses(path, gained, lost, before);
}

function gainsAndLosses(
  path: Path,
  gained: readonly Value[],
  lost: readonly Value[],
  all: readonly Value[],
): readonly Change[] {
  return [
    ...(gained.length === 0 ? [] : [{ path, kind: "gains" as const, elements: gained }]),
    ...(lost.length === 0 ? [] : [{ path, kind: "loses" as const, elements: lost, all }]),
  ];
}

/** How many elements were taken from the front, where that says it in fewer changes than element by element. */
function dropsOf({ elements: before }: TupleValue, { elements: after }: TupleValue): number {
  let differing = Math.max(before.length, after.length);
  for (let i = 0; i < before.length && i < after.length; i++) if (equalValues(before[i], after[i])) differing--;
  for (let n = Math.max(1, before.length - after.length); n < before.length; n++) {
    const kept = before.length - n;
    if (n + after.length - kept >= differing) break;
    if (before.every((value, i) => i < n || equalValues(value, after[i - n]))) return n;
  }
  return 0;
}

interface Mapping {
  readonly keys: readonly Value[]; // ascending
  readonly values: readonly Value[];
}

function mappingOf(value: Exclude<Value, boolean | number | bigint | string>): Mapping | null {
  switch (value.kind) {
    case "record": {
      const shown = shownRecord(value);
      return shown.kind === "model" ? null : { keys: shown.fields, values: shown.values };
    }
    case "function":
      return value;
    case "tuple":
      return { keys: value.elements.map((_, i) => i + 1), values: value.elements };
    default:
      return null;
  }
}

/** Too long to be read at a glance. */
function isLong(...values: readonly Value[]): boolean {
  const composite = values.filter((value) => typeof value === "object" && value.kind !== "model");
  return composite.map(printValue).join("").length > 24;
}

/** Values of one shape, or one of which extends the other: telling the fields apart says more than the two values. */
function sharesKeys(left: Mapping, right: Mapping): boolean {
  return (
    left.keys.length > 0 &&
    right.keys.length > 0 &&
    (difference(left.keys, right.keys).length === 0 || difference(right.keys, left.keys).length === 0)
  );
}

function mappingChanges(path: Path, left: Mapping, right: Mapping): readonly Change[] {
  const changes: Change[] = [];
  let old = 0;
  for (const [i, key] of right.keys.entries()) {
    while (old < left.keys.length && compareValues(left.keys[old], key) < 0) old++;
    if (old === left.keys.length || !equalValues(left.keys[old], key))
      changes.push({ path: [...path, key], kind: "new", value: right.values[i] });
    else if (left.values[old] !== right.values[i])
      for (const change of collect([...path, key], left.values[old], right.values[i])) changes.push(change);
  }
  return [
    ...changes,
    ...difference(left.keys, right.keys).map((key): Change => ({ path: [...path, key], kind: "gone" })),
  ];
}

/** The same, with keys that come and go as entries that the function gains and loses. */
function entryChanges(path: Path, left: Mapping, right: Mapping): readonly Change[] {
  const changes = mappingChanges(path, left, right);
  const isWhole = (c: Change): boolean => (c.kind === "new" || c.kind === "gone") && c.path.length === path.length + 1;
  const entries = ({ keys, values }: Mapping, among: readonly Value[]): readonly Value[] =>
    keys.flatMap((key, i) => (among.includes(key) ? [makeFunction([[key, values[i]]])] : []));
  const gained = entries(right, difference(right.keys, left.keys));
  const lost = entries(left, difference(left.keys, right.keys));
  return [...changes.filter((c) => !isWhole(c)), ...gainsAndLosses(path, gained, lost, entries(left, left.keys))];
}

/** `log[s2].offset`: a variable with the keys of a path into its value. */
export function placeText(variable: string, path: readonly Value[]): string {
  return notation()?.place(variable, path) ?? variable + path.map(selectorText).join("");
}

/** How a key is selected: `.field`, `[key]`. */
export function selectorText(key: Value): string {
  if (typeof key === "string" && isIdentifier(key)) return `.${key}`;
  return `[${typeof key === "object" && key.kind === "tuple" ? key.elements.map(printValue).join(", ") : printValue(key)}]`;
}

/** Members of `left` that are not in `right`; both ascending. */
function difference(left: readonly Value[], right: readonly Value[]): readonly Value[] {
  let j = 0;
  return left.filter((value) => {
    while (j < right.length && compareValues(right[j], value) < 0) j++;
    return j >= right.length || !equalValues(right[j], value);
  });
}
