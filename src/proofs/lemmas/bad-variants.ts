import {
  applyFunction,
  domainList,
  equalValues,
  isFunction,
  makeFunction,
  makeSet,
  type Value,
} from "../../core/value/index.ts";
import { tuning } from "../../runtime/index.ts";
import type { Row } from "../integers/scopes.ts";

/** The maximum number of states to return. Each one costs an evaluation of all atoms. */
const maxVariants = 10;

/**
 * Returns a bad state, such as a counterexample to induction, followed by variants that are bad too. Each variant
 * changes one more part, mostly to its value in a sampled state. A lemma that excludes them all addresses the cause,
 * and not an irrelevant part. `below` draws a random number less than its argument.
 */
export function badVariants(
  state: Row,
  samples: readonly Row[],
  isBad: (state: Row) => boolean,
  below: (limit: number) => number,
): readonly Row[] {
  const found = [state];
  for (let i = 0; i < tuning.lemmas.mutations; i++) {
    const last = found[found.length - 1];
    const v = i % state.length; // the variables take turns
    const value = crossOver(last[v], samples[below(samples.length)][v], below);
    if (!equalValues(value, last[v]) && isBad(last.with(v, value))) found.push(last.with(v, value));
  }
  // keep the original, and evenly spaced variants that include the last
  const step = Math.ceil(found.length / maxVariants);
  return found.filter((_, i) => i === 0 || (found.length - 1 - i) % step === 0);
}

/** Returns `own` with a random part replaced by that of `other`. A set may lose an element instead. */
function crossOver(own: Value, other: Value, below: (limit: number) => number): Value {
  if (typeof own !== "object" || below(3) === 0) return other;
  if (own.kind === "set" && own.elements.length > 0)
    return makeSet(own.elements.toSpliced(below(own.elements.length), 1));
  if (!isFunction(own) || !isFunction(other) || domainList(own).length === 0) return other;
  const keys = domainList(own);
  if (!equalValues(makeSet(keys), makeSet(domainList(other)))) return other;
  const chosen = keys[below(keys.length)];
  const at = (f: typeof own, key: Value): Value => applyFunction(f, key) ?? f;
  return makeFunction(
    keys.map((key) => [key, key === chosen ? crossOver(at(own, key), at(other, key), below) : at(own, key)] as const),
  );
}
