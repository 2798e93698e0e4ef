import { exactText } from "../../core/value/index.ts";
import { ground, type Lifted, scalarTerm } from "./lifted.ts";
import type { Vocabulary } from "./sorts.ts";

/** Returns `at` with its results cached for the keys that are scalars, or tuples or records of them. */
export function onceForEachKey<T>(vocabulary: Vocabulary, at: (key: Lifted) => T): (key: Lifted) => T {
  const known = new Map<string, () => T | undefined>();
  return (key) => {
    const text = scalarText(key);
    if (text === null) return at(key);
    const found = known.get(text)?.();
    if (found !== undefined) return found;
    const { value, recall } = vocabulary.cached(() => at(key));
    known.set(text, recall);
    return value;
  };
}

function scalarText(v: Lifted): string | null {
  if (v.kind === "ground") return `value ${exactText(v.value)}`;
  if (v.kind === "function" && v.keys !== null) {
    const fields = v.keys.map((key) => [exactText(key), scalarText(v.at(ground(key)))]);
    return fields.some(([, text]) => text === null) ? null : JSON.stringify(fields);
  }
  const coded = scalarTerm(v);
  return coded === undefined ? null : `${coded.sort} ${coded.term}`;
}
