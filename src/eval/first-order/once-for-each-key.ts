import { exactText } from "../../core/value/index.ts";
import { type Lifted, scalarTerm } from "./lifted.ts";
import type { Vocabulary } from "./sorts.ts";

/** Returns `at` with its results cached for the keys that are scalars. */
export function onceForEachKey(vocabulary: Vocabulary, at: (key: Lifted) => Lifted): (key: Lifted) => Lifted {
  const known = new Map<string, () => Lifted | undefined>();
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
  const coded = scalarTerm(v);
  return coded === undefined ? null : `${coded.sort} ${coded.term}`;
}
