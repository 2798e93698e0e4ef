import { falseLemmas, type LemmaTest } from "../../../answer/lemma-test.ts";
import { remember } from "../../../base/remember.ts";
import type { Entry, ResultCache } from "../../../certificate/induction/result-cache.ts";
import type { Problem } from "../../../core/ir/ir.ts";
import { StateMap } from "../../../core/value/state-map.ts";
import { StateSample } from "../../../engines/simulation/state-sample.ts";
import { tuning } from "../../../runtime/index.ts";
import type { Row } from "../../../transforms/integers/scopes.ts";

/** Returns a function that gives distinct states in which every lemma must hold: a sample of the reachable states, and
 *  then the behaviours that have refuted a lemma in `tests` or in an earlier run. The sample is taken on demand. */
export function reachableSample(
  problem: Problem,
  cache: ResultCache,
  tests: readonly LemmaTest[] = [],
): () => readonly Row[] {
  const entry = cache.reachableEntry<readonly Row[]>(["refuting states"]);
  const found = falseLemmas(tests).flatMap(({ counterexample: { trace }, mayLeaveConstraint }) =>
    // lemmas need not hold after a step outside an ACTION_CONSTRAINT
    trace.states.slice(0, mayLeaveConstraint === true ? -1 : undefined).map(({ values }) => values),
  );
  const refuting = distinct([...(entry.get() ?? []), ...found].toReversed())
    .slice(0, Math.max(found.length, tuning.keptResults.refutingStates))
    .toReversed();
  if (found.length > 0) entry.set(refuting);
  let states: readonly Row[] | undefined;
  return () => {
    states ??= keptSample(cache) ?? sampled(problem, cache);
    return refuting.length === 0 ? states : distinct([...states, ...refuting]);
  };
}

const sampleEntry = (cache: ResultCache): Entry<readonly Row[]> => cache.reachableEntry(["sample"]);

/** Returns the sample of the reachable states that an earlier run has taken; null if there is none. */
export const keptSample = remember(
  (cache: ResultCache) => sampleEntry(cache).get() ?? null,
  new WeakMap<ResultCache, readonly Row[] | null>(),
);

function sampled(problem: Problem, cache: ResultCache): readonly Row[] {
  const sample = new StateSample(problem);
  sample.grow(tuning.lemmas.suggest.sample, tuning.lemmas.suggest.states);
  sampleEntry(cache).set(sample.states);
  return sample.states;
}

function distinct(states: readonly Row[]): readonly Row[] {
  const seen = new StateMap<true>();
  return states.filter((state) => {
    const isNew = seen.get(state) === undefined;
    seen.set(state, true);
    return isNew;
  });
}
