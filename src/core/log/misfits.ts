import { domainList, isFunction, printValue, rangeList, type Value } from "../value/index.ts";
import { isList, isObject, type Json, keyText, numberText } from "./json.ts";

/** A place where a value is not as a log says: the keys of `path` select it. */
export interface Misfit {
  readonly path: readonly Value[];
  /** What is there; null where there is no such place. */
  readonly value: Value | null;
  /** What the log says, as text. */
  readonly said: string;
}

/** Where `value` is not as `said`; nothing where it fits. `null` fits everything, and an object speaks only of the fields
 *  and keys that it names. A list stands for a sequence, or for a set of as many elements. Strings also stand for model
 *  values. */
export function misfitsOf(value: Value, said: Json, path: readonly Value[] = []): readonly Misfit[] {
  if (said === null) return [];
  const wrong = (): readonly Misfit[] => [{ path, value, said: contrasted(said, value) }];
  if (isList(said)) return ofList(value, said, path, wrong);
  if (!isObject(said)) return isScalar(value, said) ? [] : wrong();
  const [special = ""] = Object.keys(said).filter((key) => key.startsWith("#"));
  const content = said[special];
  switch (special) {
    case "":
      return ofFields(value, Object.entries(said), path, wrong);
    case "#bigint":
      return typeof value !== "object" && String(value) === content ? [] : wrong();
    case "#set":
    case "#tup":
      return (typeof value === "object" && value.kind === "set") === (special === "#set") && isList(content)
        ? ofList(value, content, path, wrong)
        : wrong();
    case "#map": {
      const pairs = isList(content) ? content.map((pair: Json) => (isList(pair) ? pair : [])) : [];
      const entries = pairs.map(([key = null, one = null]): [string, Json] => [textOf(key), one]);
      const isWhole = typeof value === "object" && isFunction(value) && domainList(value).length === pairs.length;
      return isWhole ? ofFields(value, entries, path, wrong) : wrong();
    }
    default:
      return printValue(value) === content ? [] : wrong();
  }
}

/** A string that stands for a number or a Boolean would read like one without its quotes. */
function contrasted(said: Json, value: Value): string {
  if (typeof said !== "string" || typeof value === "string" || typeof value === "object") return textOf(said);
  return `the string ${JSON.stringify(said)}, not ${typeof value === "boolean" ? "a Boolean" : "a number"}`;
}

function isScalar(value: Value, said: boolean | number | string): boolean {
  return value === said || (typeof value === "object" && value.kind === "model" && value.name === said);
}

function ofList(
  value: Value,
  said: readonly Json[],
  path: readonly Value[],
  wrong: () => readonly Misfit[],
): readonly Misfit[] {
  if (typeof value !== "object") return wrong();
  if (value.kind === "set")
    return value.elements.length === said.length && matches(value.elements, said) ? [] : wrong();
  if (value.kind !== "tuple" || value.elements.length !== said.length) return wrong();
  return value.elements.flatMap((element, i) => misfitsOf(element, said[i], [...path, i + 1]));
}

/** Whether each element can be given to one that is said of it: what is said may be true of several. */
function matches(elements: readonly Value[], said: readonly Json[]): boolean {
  const taken = new Map<number, number>(); // an element, and what it was given to
  const give = (i: number, tried: Set<number>): boolean =>
    elements.some((element, e) => {
      if (tried.has(e) || misfitsOf(element, said[i]).length > 0) return false;
      tried.add(e);
      const other = taken.get(e);
      if (other !== undefined && !give(other, tried)) return false;
      taken.set(e, i);
      return true;
    });
  return said.every((_, i) => give(i, new Set()));
}

function ofFields(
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

/** What a log says, for people: as TLA+ where that is short. */
export function textOf(said: Json): string {
  if (typeof said === "string") return said;
  return numberText(said) ?? JSON.stringify(said);
}
