// Matches a TLA+ value against the partial JSON value that a log records for it.
import { domainList, isFunction, printValue, rangeList, type Value } from "../value/index.ts";
import { indexValues, maxCompared } from "./index-values.ts";
import { isComposite, isList, isObject, type Json, keyText, mapEntries, textOf, variantOf } from "./json.ts";
import { hasPerfectMatching } from "./perfect-matching.ts";

/** A mismatch between a value and a log. `path` holds the keys that select the mismatching part. */
export interface Misfit {
  readonly path: readonly Value[];
  /** The actual part, or null if the path does not exist. */
  readonly value: Value | null;
  /** The logged value, as text. */
  readonly said: string;
}

/**
 * Returns the mismatches between `value` and the logged JSON `logged`; empty if they match. `null` matches everything,
 * and an object constrains only the fields and keys that it names. A list matches a sequence, or a set with as many
 * elements. A string also matches the model value of that name, and `{"tag": "A", "value": 1}` the variant `[A |-> 1]`.
 */
export function misfitsOf(value: Value, logged: Json, path: readonly Value[] = []): readonly Misfit[] {
  if (logged === null) return [];
  const mismatch = (): readonly Misfit[] => [{ path, value, said: loggedText(logged, value) }];
  if (isList(logged)) return listMisfits(value, logged, path, mismatch);
  if (!isObject(logged)) return matchesScalar(value, logged) ? [] : mismatch();
  // the Informal Trace Format tags values that JSON lacks, as in {"#set": [1, 2]}
  const [tag = ""] = Object.keys(logged).filter((key) => key.startsWith("#"));
  const content = logged[tag];
  switch (tag) {
    case "":
      return (
        variantMisfits(value, logged, path, mismatch) ?? fieldMisfits(value, Object.entries(logged), path, mismatch)
      );
    case "#bigint":
      return typeof value !== "object" && String(value) === content ? [] : mismatch();
    case "#set":
    case "#tup": {
      const isSet = typeof value === "object" && value.kind === "set";
      const hasSameKind = isSet === (tag === "#set");
      return hasSameKind && isList(content) ? listMisfits(value, content, path, mismatch) : mismatch();
    }
    case "#map": {
      const entries = mapEntries(content);
      const hasSameSize = typeof value === "object" && isFunction(value) && domainList(value).length === entries.length;
      return hasSameSize ? fieldMisfits(value, entries, path, mismatch) : mismatch();
    }
    default: // such as "#unserializable", whose content is TLA+ text
      return printValue(value) === content ? [] : mismatch();
  }
}

/**
 * Formats a logged value for a mismatch. A string logged for a number or a Boolean is marked as a string: without
 * quotes, the two would look the same.
 */
function loggedText(logged: Json, value: Value): string {
  if (typeof logged !== "string" || typeof value === "string" || typeof value === "object") return textOf(logged);
  return `the string ${JSON.stringify(logged)}, not ${typeof value === "boolean" ? "a Boolean" : "a number"}`;
}

function matchesScalar(value: Value, logged: boolean | number | string): boolean {
  return value === logged || (typeof value === "object" && value.kind === "model" && value.name === logged);
}

function listMisfits(
  value: Value,
  logged: readonly Json[],
  path: readonly Value[],
  mismatch: () => readonly Misfit[],
): readonly Misfit[] {
  if (typeof value !== "object") return mismatch();
  if (value.kind === "set")
    return value.elements.length === logged.length && matchesElements(value.elements, logged) ? [] : mismatch();
  if (value.kind !== "tuple" || value.elements.length !== logged.length) return mismatch();
  return value.elements.flatMap((element, i) => misfitsOf(element, logged[i], [...path, i + 1]));
}

/** Whether each logged item can be paired with an element of its own. A partial item may match several elements. */
function matchesElements(elements: readonly Value[], logged: readonly Json[]): boolean {
  const candidatesOf = indexValues(elements);
  return hasPerfectMatching(
    logged.length,
    (item) => candidatesOf(logged[item]),
    (item, element) => misfitsOf(elements[element], logged[item]).length === 0,
  );
}

/** Matches `{tag, value}` against a record with one field. Returns null if either has another form, or if that field is
 *  itself `tag`, since the object is then a partial record. */
function variantMisfits(
  value: Value,
  logged: Json,
  path: readonly Value[],
  mismatch: () => readonly Misfit[],
): readonly Misfit[] | null {
  const variant = variantOf(logged);
  if (variant === null || typeof value !== "object" || value.kind !== "record") return null;
  if (value.fields.length !== 1 || value.fields[0] === "tag") return null;
  return value.fields[0] === variant.tag
    ? misfitsOf(value.values[0], variant.value, [...path, variant.tag])
    : mismatch();
}

/** Whether a key of a function is the logged one: its text, or the JSON of a composite key in a `#map`. */
function isKey(key: Value, logged: Json): boolean {
  return keyText(key) === textOf(logged) || (isComposite(logged) && misfitsOf(key, logged).length === 0);
}

/** Returns a function for the ascending positions of the keys that a logged one names, by `isKey`. */
export function indexKeys(keys: readonly Value[]): (logged: Json) => readonly number[] {
  const byText = Map.groupBy(keys.keys(), (i) => keyText(keys[i]));
  const candidatesOf = indexValues(keys);
  return (logged) => {
    const named = byText.get(textOf(logged)) ?? [];
    if (!isComposite(logged)) return named;
    return [...new Set([...named, ...candidatesOf(logged)])]
      .filter((i) => isKey(keys[i], logged))
      .sort((a, b) => a - b);
  };
}

/** Matches the entries of a JSON object or a `#map` against a function or record. An empty object also matches the empty set. */
function fieldMisfits(
  value: Value,
  entries: readonly (readonly [key: Json, value: Json])[],
  path: readonly Value[],
  mismatch: () => readonly Misfit[],
): readonly Misfit[] {
  if (typeof value !== "object") return mismatch();
  if (!isFunction(value)) return value.kind === "set" && value.elements.length + entries.length === 0 ? [] : mismatch();
  const keys = domainList(value);
  const values = rangeList(value);
  const positionsOf = entries.length > maxCompared ? indexKeys(keys) : null;
  return entries.flatMap(([name, logged]) => {
    const i = positionsOf === null ? keys.findIndex((key) => isKey(key, name)) : (positionsOf(name).at(0) ?? -1);
    if (i < 0) return logged === null ? [] : [{ path: [...path, textOf(name)], value: null, said: textOf(logged) }];
    return misfitsOf(values[i], logged, [...path, keys[i]]);
  });
}
