import type { LemmaTest, UnrefutedLemma } from "../answer/lemma-test.ts";
import { Probe } from "../certificate/cross-check/probe.ts";
import type { Entry, ResultCache } from "../certificate/induction/result-cache.ts";
import type { NamedExpr, Problem } from "../core/ir/ir.ts";
import { constraintsOf } from "../eval/verdict/restriction.ts";
import type { Model } from "../frontend/model/index.ts";
import { tuning } from "../runtime/index.ts";
import { keptSample } from "./proof/lemmas/reachable-sample.ts";
import type { Run } from "./run/options.ts";
import { type LemmaSearch, testLemmas } from "./test-lemmas.ts";

/** Like `testLemmas`, but a lemma that has survived a test in an earlier run is not tested again. A false one is: the
 *  labels of its behaviour point into the text of the spec.
 *
 *  The shortest test is mostly spent on generating the same states as before. If the new lemmas hold in the kept
 *  sample, it replaces the walks, and only the exhaustive search that went deepest is repeated. */
export async function testNewLemmas(
  model: Model,
  problem: Problem,
  lemmas: readonly NamedExpr[],
  run: Run,
  search: LemmaSearch,
  cache: ResultCache,
): Promise<readonly LemmaTest[]> {
  const entryOf = ({ expr }: NamedExpr): Entry<Omit<UnrefutedLemma, "lemma">> =>
    cache.reachableEntry(["lemma test", search.isWithin, constraintsOf(problem)], [expr]);
  const kept = lemmas.flatMap((lemma) => {
    const known = entryOf(lemma).get();
    return known === undefined ? [] : [{ ...known, lemma }];
  });
  const fresh = lemmas.filter((lemma) => !kept.some((test) => test.lemma === lemma));
  if (fresh.length === 0) return kept;
  const { minWork, aloneWork } = tuning.counterexamplesToInduction.test;
  const deepest = cache.reachableEntry<LemmaSearch["only"]>(["deepest search", search.isWithin]);
  const only = search.workSeconds <= minWork ? deepest.get() : undefined;
  const sampled = only === undefined ? 0 : confirmingStates(problem, fresh, cache);
  const planned = sampled === 0 ? search : { ...search, only, workSeconds: aloneWork };
  const tests = await testLemmas(model, problem, fresh, run, planned);
  const results = tests.map((test): LemmaTest => {
    if (test.status === "false" || test.status === "untested" || run.budget.spent() !== null) return test;
    const { lemma, ...result } = { ...test, states: Math.max(test.states, sampled) };
    entryOf(lemma).set(result);
    const { status, engine, depth } = result;
    if (sampled === 0 && status === "unrefuted" && engine !== undefined) deepest.set({ engine, depth });
    return { ...result, lemma };
  });
  return [...kept, ...results];
}

/** Returns the size of the kept sample if all lemmas are TRUE in all its states, and otherwise 0. */
function confirmingStates(problem: Problem, lemmas: readonly NamedExpr[], cache: ResultCache): number {
  const states = keptSample(cache) ?? [];
  const probe = new Probe(problem);
  return lemmas.every((lemma) => states.every((state) => probe.truth(lemma, 1, state) === true)) ? states.length : 0;
}
