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
 *  A test mostly generates the same states as before. If the new lemmas hold in the kept sample, that replaces as much
 *  of the walks as it has cost, and of the exhaustive searches only the one that went deepest is repeated. */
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
  const deepest = cache.reachableEntry<LemmaSearch["only"]>(["deepest search", search.isWithin]);
  const only = deepest.get();
  const sampled = only === undefined ? 0 : confirmingStates(problem, fresh, cache);
  const testWith = (some: readonly NamedExpr[], plan: Partial<LemmaSearch>): Promise<readonly LemmaTest[]> =>
    testLemmas(model, problem, some, run, { ...search, ...plan });
  const tests = await (sampled === 0
    ? testWith(fresh, {})
    : testBeyondSample(fresh, search.workSeconds, only, testWith));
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

/** Runs one exhaustive search and then the walks, each with its usual share of the work. */
async function testBeyondSample(
  lemmas: readonly NamedExpr[],
  workSeconds: number,
  only: LemmaSearch["only"],
  test: (lemmas: readonly NamedExpr[], plan: Partial<LemmaSearch>) => Promise<readonly LemmaTest[]>,
): Promise<readonly LemmaTest[]> {
  const { shares, minWork } = tuning.counterexamplesToInduction.test;
  const searched = await test(lemmas, { only, workSeconds: shares.exhaustive * workSeconds });
  if (workSeconds <= minWork) return searched;
  const open = searched.filter(({ status }) => status === "unrefuted").map(({ lemma }) => lemma);
  const walks = { engine: "walks", depth: Infinity } as const;
  const walked = await test(open, { only: walks, workSeconds: shares.walks * (workSeconds - minWork) });
  return searched.map((first) => {
    const second = walked.find(({ lemma }) => lemma.name === first.lemma.name) ?? first;
    return first.status === "unrefuted" && second.status === "unrefuted" ? { ...first, walks: second.walks } : second;
  });
}

/** Returns the size of the kept sample if all lemmas are TRUE in all its states, and otherwise 0. */
function confirmingStates(problem: Problem, lemmas: readonly NamedExpr[], cache: ResultCache): number {
  const states = keptSample(cache) ?? [];
  const probe = new Probe(problem);
  return lemmas.every((lemma) => states.every((state) => probe.truth(lemma, 1, state) === true)) ? states.length : 0;
}
