import { exactText } from "../../src/core/value/index.ts";
import { ground, type Lifted, scalarTerm } from "./lifted.ts";
import type { Vocabulary } from "./sorts.ts";

/** Memoizes the function `at`, so that its formulas are built once for each key. Only keys that are scalars, or tuples
 *  or records of them, are cached. */
export function onceForEachKey<T>(vocabulary: Vocabulary, at: (key: Lifted) => T): (key: Lifted) => T {
  // an entry yields undefined once its result has gone out of scope; see `Vocabulary.cached`
  const cache = new Map<string, () => T | undefined>();
  return (key) => {
    const text = scalarText(key);
    if (text === null) return at(key);
    const found = cache.get(text)?.();
    if (found !== undefined) return found;
    const { value, recall } = vocabulary.cached(() => at(key));
    cache.set(text, recall);
    return value;
  };
}

/** Returns a text that identifies the value; null if it is not made of scalars. */
function scalarText(v: Lifted): string | null {
  if (v.kind === "ground") return `value ${exactText(v.value)}`;
  if (v.kind === "function" && v.keys !== null) {
    const fields = v.keys.map((key) => [exactText(key), scalarText(v.at(ground(key)))]);
    return fields.some(([, text]) => text === null) ? null : JSON.stringify(fields);
  }
  if (v.kind === "integer") return `Int ${v.term} in ${v.memberOf}`;
  const coded = scalarTerm(v);
  return coded === undefined ? null : `${coded.sort} ${coded.term}`;
}
