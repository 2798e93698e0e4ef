// Finds the few of many values that a logged item may match, without a comparison of every pair. The item may be
// partial, so it has no hash. Instead, each of its scalars narrows the values down, as in a decision tree that grows on
// demand: `{"type": "ack", "id": 7}` selects those with "ack" at `type`, and among them those with 7 at `id`.
import { domainList, isFunction, rangeList, type Value } from "../value/index.ts";
import { isComposite, isList, isObject, type Json, keyText, mapEntries, textOf } from "./json.ts";

/** Up to this many values are compared one by one. */
export const maxCompared = 8;

/** The position of an item in a list, or the text of a key. */
type Selector = number | string;

interface Group {
  readonly positions: readonly number[];
  /** By a path, and then by the text that the values have there. */
  readonly subgroups: Map<string, ReadonlyMap<string, Group>>;
}

const groupOf = (positions: readonly number[]): Group => ({ positions, subgroups: new Map() });

/** Returns a function for the ascending positions of the values that may match an item. They include all for which
 *  `misfitsOf` finds nothing. Items with the same scalars get the same array. */
export function indexValues(values: readonly Value[]): (logged: Json) => readonly number[] {
  const all = groupOf([...values.keys()]);
  if (values.length <= maxCompared) return () => all.positions;
  return (logged) => {
    let group = all;
    for (const [path, text] of leavesOf(logged, [])) {
      const { positions, subgroups } = group;
      const subgroup = subgroups
        .getOrInsertComputed(JSON.stringify(path), () => split(values, positions, path))
        .get(text);
      if (subgroup === undefined) return [];
      group = subgroup;
      if (group.positions.length <= maxCompared) break;
    }
    return group.positions;
  };
}

/** Groups values by their texts at a path. One has several if the path leads through a set. */
function split(values: readonly Value[], positions: readonly number[], path: readonly Selector[]): Map<string, Group> {
  const byText = new Map<string, number[]>();
  for (const position of positions) {
    let parts = [values[position]];
    for (const selector of path) parts = parts.flatMap((part) => partsAt(part, selector));
    for (const text of new Set(parts.map(leafText))) byText.getOrInsert(text, []).push(position);
  }
  return new Map([...byText].map(([text, members]) => [text, groupOf(members)]));
}

const listText = ({ length }: readonly unknown[]): string => `[${length}]`;

/** Yields the scalars and the lengths of the lists in an item. A value that matches has each text at its path. */
function* leavesOf(logged: Json, path: readonly Selector[]): Generator<readonly [readonly Selector[], string], void> {
  if (logged === null) return;
  if (isList(logged)) {
    yield [path, listText(logged)];
    for (const [i, item] of logged.entries()) yield* leavesOf(item, [...path, i]);
    return;
  }
  if (!isObject(logged)) return yield [path, String(logged)];
  const tag = Object.keys(logged).find((key) => key.startsWith("#"));
  if (tag === "#bigint" || tag === "#set" || tag === "#tup") return yield* leavesOf(logged[tag], path);
  const entries = tag === undefined ? Object.entries(logged) : tag === "#map" ? mapEntries(logged[tag]) : [];
  for (const [key, item] of entries) if (!isComposite(key)) yield* leavesOf(item, [...path, textOf(key)]);
}

/** Returns the parts of a value for which the logged part at a selector may stand. */
function partsAt(value: Value, selector: Selector): readonly Value[] {
  if (typeof value !== "object") return [];
  if (typeof selector === "number")
    return value.kind === "set"
      ? value.elements
      : value.kind === "tuple"
        ? value.elements.slice(selector, selector + 1)
        : [];
  if (!isFunction(value)) return [];
  const range = rangeList(value);
  const entries = domainList(value).flatMap((key, i) => (keyText(key) === selector ? [range[i]] : []));
  if (value.kind !== "record" || value.fields.length > 1) return entries;
  // the variant [A |-> 1] is also logged as {"tag": "A", "value": 1}
  return [...entries, ...(selector === "tag" ? value.fields : selector === "value" ? range : [])];
}

function leafText(value: Value): string {
  if (typeof value !== "object") return String(value);
  if (value.kind === "set" || value.kind === "tuple") return listText(value.elements);
  return value.kind === "model" ? value.name : "";
}
