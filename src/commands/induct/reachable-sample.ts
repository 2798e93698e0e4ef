import type { LemmaTest } from "../answer/lemma-test.ts";
import { remember } from "../../base/remember.ts";
import type { Entry, ResultCache } from "../../proofs/induction/result-cache.ts";
import type { Problem } from "../../core/ir/ir.ts";
import { StateMap } from "../../core/value/state-map.ts";
import { StateSample } from "../../engines/simulation/state-sample.ts";
import { tuning } from "../../runtime/index.ts";
import type { Row } from "../../proofs/inference/sources/templates/scopes.ts";
import { keepRefutations } from "./refuting-behaviours.ts";

/**
 * Returns a function that gives distinct states in which every lemma must hold. These are a sample of the reachable
 * states, followed by the states of behaviours that have refuted a lemma, in `tests` or in an earlier run. The sample
 * is taken at the first call, and cached for later runs.
 */
export function reachableSample(
  problem: Problem,
  cache: ResultCache,
  tests: readonly LemmaTest[] = [],
): () => readonly Row[] {
  const refuting = keepRefutations(tests, cache).flatMap((states) => states.map(({ values }) => values));
  let states: readonly Row[] | undefined;
  return () => {
    states ??= keptSample(cache) ?? takeSample(problem, cache);
    return refuting.length === 0 ? states : withoutDuplicates([...states, ...refuting]);
  };
}

const sampleEntry = (cache: ResultCache): Entry<readonly Row[]> => cache.reachableEntry(["sample"]);

/** Returns the sample of the reachable states that an earlier run has taken; null if there is none. */
const keptSample = remember(
  (cache: ResultCache) => sampleEntry(cache).get() ?? null,
  new WeakMap<ResultCache, readonly Row[] | null>(),
);

function takeSample(problem: Problem, cache: ResultCache): readonly Row[] {
  const sample = new StateSample(problem);
  sample.grow(tuning.lemmas.suggest.sample, tuning.lemmas.suggest.states);
  sampleEntry(cache).set(sample.states);
  return sample.states;
}

function withoutDuplicates(states: readonly Row[]): readonly Row[] {
  const seen = new StateMap<true>();
  return states.filter((state) => {
    const isNew = seen.get(state) === undefined;
    seen.set(state, true);
    return isNew;
  });
}
