import { domainList, isFunction, printValue, rangeList, type Value } from "../value/index.ts";
import { isList, isObject, type Json, keyText, numberText } from "./json.ts";

/** A mismatch between a value and a log. `path` holds the keys that select the mismatching part. */
export interface Misfit {
  readonly path: readonly Value[];
  /** The actual part, or null if the path does not exist. */
  readonly value: Value | null;
  /** The logged value, as text. */
  readonly said: string;
}

/**
 * Returns the mismatches between `value` and the logged JSON `said`; empty if they match. `null` matches everything,
 * and an object constrains only the fields and keys that it names. A list matches a sequence, or a set with as many
 * elements. A string also matches the model value of that name.
 */
export function misfitsOf(value: Value, said: Json, path: readonly Value[] = []): readonly Misfit[] {
  if (said === null) return [];
  const wrong = (): readonly Misfit[] => [{ path, value, said: contrasted(said, value) }];
  if (isList(said)) return listMisfits(value, said, path, wrong);
  if (!isObject(said)) return matchesScalar(value, said) ? [] : wrong();
  const [special = ""] = Object.keys(said).filter((key) => key.startsWith("#"));
  const content = said[special];
  switch (special) {
    case "":
      return fieldMisfits(value, Object.entries(said), path, wrong);
    case "#bigint":
      return typeof value !== "object" && String(value) === content ? [] : wrong();
    case "#set":
    case "#tup":
      return (typeof value === "object" && value.kind === "set") === (special === "#set") && isList(content)
        ? listMisfits(value, content, path, wrong)
        : wrong();
    case "#map": {
      const pairs = isList(content) ? content.map((pair: Json) => (isList(pair) ? pair : [])) : [];
      const entries = pairs.map(([key = null, one = null]): [string, Json] => [textOf(key), one]);
      const isWhole = typeof value === "object" && isFunction(value) && domainList(value).length === pairs.length;
      return isWhole ? fieldMisfits(value, entries, path, wrong) : wrong();
    }
    default:
      return printValue(value) === content ? [] : wrong();
  }
}

/**
 * Formats a logged value for a mismatch. A string logged for a number or a Boolean is marked as a string: without
 * quotes, the two would look the same.
 */
function contrasted(said: Json, value: Value): string {
  if (typeof said !== "string" || typeof value === "string" || typeof value === "object") return textOf(said);
  return `the string ${JSON.stringify(said)}, not ${typeof value === "boolean" ? "a Boolean" : "a number"}`;
}

function matchesScalar(value: Value, said: boolean | number | string): boolean {
  return value === said || (typeof value === "object" && value.kind === "model" && value.name === said);
}

function listMisfits(
  value: Value,
  said: readonly Json[],
  path: readonly Value[],
  wrong: () => readonly Misfit[],
): readonly Misfit[] {
  if (typeof value !== "object") return wrong();
  if (value.kind === "set")
    return value.elements.length === said.length && hasPerfectMatching(value.elements, said) ? [] : wrong();
  if (value.kind !== "tuple" || value.elements.length !== said.length) return wrong();
  return value.elements.flatMap((element, i) => misfitsOf(element, said[i], [...path, i + 1]));
}

/**
 * Whether each logged item can be paired with an element of its own. A partial item may match several elements, so this
 * is bipartite matching by augmenting paths.
 */
function hasPerfectMatching(elements: readonly Value[], said: readonly Json[]): boolean {
  const taken = new Map<number, number>(); // from an element to the item paired with it
  const augment = (i: number, tried: Set<number>): boolean =>
    elements.some((element, e) => {
      if (tried.has(e) || misfitsOf(element, said[i]).length > 0) return false;
      tried.add(e);
      const other = taken.get(e);
      if (other !== undefined && !augment(other, tried)) return false;
      taken.set(e, i);
      return true;
    });
  return said.every((_, i) => augment(i, new Set()));
}

function fieldMisfits(
  value: Value,
  entries: readonly (readonly [string, Json])[],
  path: readonly Value[],
  wrong: () => readonly Misfit[],
): readonly Misfit[] {
  if (typeof value !== "object") return wrong();
  if (!isFunction(value)) return value.kind === "set" && value.elements.length + entries.length === 0 ? [] : wrong();
  const keys = domainList(value);
  const values = rangeList(value);
  return entries.flatMap(([name, said]) => {
    const i = keys.findIndex((key) => keyText(key) === name);
    if (i < 0) return said === null ? [] : [{ path: [...path, name], value: null, said: textOf(said) }];
    return misfitsOf(values[i], said, [...path, keys[i]]);
  });
}

/** Formats a logged value for messages: strings and numbers without quotes, anything else as JSON. */
export function textOf(said: Json): string {
  if (typeof said === "string") return said;
  return numberText(said) ?? JSON.stringify(said);
}
