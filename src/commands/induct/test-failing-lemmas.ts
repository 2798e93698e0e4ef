import type { LemmaTest } from "../answer/index.ts";
import { groupBy } from "../../base/group-by.ts";
import { withGreatestWitness } from "../../proofs/induction/greatest-witness.ts";
import type { Obligation } from "../../proofs/induction/obligation.ts";
import type { ResultCache, Entry } from "../../proofs/induction/result-cache.ts";
import { checksOf } from "../../core/ir/checks-of.ts";
import { expressionKey } from "../../core/ir/expression-key.ts";
import type { NamedExpr, Problem, Program } from "../../core/ir/ir.ts";
import { splitConjuncts } from "../../semantics/problem/split-conjuncts.ts";
import { isCounterexample } from "../../semantics/verdict/verdict.ts";
import { tuning, type Budget } from "../../runtime/index.ts";
import type { EngineName } from "../answer/engine-names.ts";
import { falseLemmas, type UnrefutedLemma } from "../answer/lemma-test.ts";
import { Probe } from "../../engines/shared/cross-check/probe.ts";
import { constraintsOf } from "../../semantics/verdict/restriction.ts";
import { sampleOf, statesWithin } from "../../engines/shared/cross-check/sample.ts";
import { confirm } from "../../semantics/verdict/confirm.ts";
import { keptSample } from "./reachable-sample.ts";

/** After a failed induction, searches the reachable states to tell the false conjuncts ("lemmas") of the candidate from
 *  those that are only too weak. The results are in the order of the obligations. Only conjuncts with a failed
 *  obligation are tested: if any conjunct is false in a reachable state, the first one to become false fails an
 *  obligation. The `known` tests are not repeated. */
export async function testFailingLemmas(
  problem: Problem,
  safety: readonly NamedExpr[],
  obligations: readonly Obligation[],
  tester: LemmaTester,
  cache: ResultCache,
  known: readonly LemmaTest[] = [],
): Promise<readonly LemmaTest[]> {
  const lemmas = new Map<string, NamedExpr>();
  const tests = new Map(known.map((test) => [test.lemma.name, test]));
  for (const { kind, conjunct: lemma, counterexamples } of obligations) {
    const verdict = counterexamples.at(0);
    // Skip the failures in which Init, Next or a constraint cannot be evaluated: they say nothing about the lemma.
    if (verdict === undefined || !isCounterexample(verdict) || !("property" in verdict)) continue;
    if (verdict.property !== lemma.name) continue;
    lemmas.set(lemma.name, lemma);
    // A failure in an initial state already shows that the lemma is false.
    if (kind === "initiation" && !tests.has(lemma.name))
      tests.set(lemma.name, { lemma, status: "false", counterexample: verdict });
  }
  const open = [...lemmas.values()].filter(({ name }) => !tests.has(name));
  const { minWork, maxWork } = tuning.counterexamplesToInduction.test;
  const workSeconds = Math.min(maxWork, Math.max(minWork, tester.workSoFar / 5));
  // As in the induction, only the safety properties must hold after a step outside an ACTION_CONSTRAINT. The other
  // lemmas are tested within it (`isWithin`).
  const safetyConjuncts = safety.flatMap((property) => splitConjuncts(problem.program, property));
  const ofSafety = new Set(safetyConjuncts.map(({ name }) => name));
  const hasActionConstraint = checksOf(problem, "restriction", "step").length > 0;
  for (const [isWithin, group] of groupBy(open, ({ name }) => hasActionConstraint && !ofSafety.has(name))) {
    for (const test of await testNewLemmas(problem, group, tester, { workSeconds, isWithin }, cache))
      tests.set(test.lemma.name, test);
  }
  const invariants = [...safety, ...checksOf(problem, "required", "state")];
  return [...lemmas.keys()]
    .flatMap((name) => tests.get(name) ?? [])
    .map((test) =>
      test.status === "false" ? { ...test, invariants: consistingOf(problem.program, test.lemma, invariants) } : test,
    );
}

/** Returns the tests of the lemmas that are false in an initial state or on a walk of the cross-check's sample. The
 *  searches then only look for a shorter behaviour. */
export async function testSampledLemmas(
  problem: Problem,
  safety: readonly NamedExpr[],
  obligations: readonly Obligation[],
  tester: LemmaTester,
  cache: ResultCache,
): Promise<readonly LemmaTest[]> {
  const failed = obligations.filter(({ counterexamples }) => counterexamples.at(0)?.kind === "violated");
  const probe = new Probe(problem);
  const walks = sampleOf(problem).walks.map((walk) => ({ variables: walk.variables, states: statesWithin(walk) }));
  const sampled = new Map<string, LemmaTest>();
  for (const [name, [{ kind, conjunct: lemma }]] of groupBy(failed, ({ conjunct }) => conjunct.name)) {
    if (kind === "initiation") continue;
    const [trace] = walks
      .flatMap((walk) => {
        const last = walk.states.findIndex(({ values }, i) => probe.truth(lemma, i + 1, values) === false);
        return last < 0 ? [] : [{ ...walk, states: walk.states.slice(0, last + 1) }];
      })
      .sort((a, b) => a.states.length - b.states.length);
    if (trace === undefined) continue;
    const check = { ...lemma, role: "required", about: "state" } as const;
    const counterexample = confirm(problem, trace, { kind: "violated", check });
    if (isCounterexample(counterexample)) sampled.set(name, { lemma, status: "false", counterexample });
  }
  const refuted = obligations.filter(({ kind, conjunct }) => kind === "initiation" || sampled.has(conjunct.name));
  const shortest = falseLemmas(await testFailingLemmas(problem, safety, refuted, tester, cache));
  return testFailingLemmas(problem, safety, refuted, tester, cache, [...sampled.values(), ...shortest]);
}

/** Returns the names of the predicates whose only conjunct is the lemma. */
function consistingOf(program: Program, lemma: NamedExpr, predicates: readonly NamedExpr[]): readonly string[] {
  const key = expressionKey(lemma.expr);
  const isLemma = ({ expr }: NamedExpr): boolean => expressionKey(withGreatestWitness(program, expr)) === key;
  return predicates.filter((predicate) => splitConjuncts(program, predicate).every(isLemma)).map(({ name }) => name);
}

/** How lemmas are tested. */
export interface LemmaSearch {
  /** The counted work for the searches. After each false lemma, the remaining ones get this much again. */
  readonly workSeconds: number;
  /** Whether to skip the steps that violate an ACTION_CONSTRAINT. */
  readonly isWithin: boolean;
  /** If present, only this engine runs, and it stops once it has covered this depth. */
  readonly only?: { readonly engine: EngineName; readonly depth: number } | undefined;
}

/** The searches of `check`, as a test of state predicates. */
export interface LemmaTester {
  readonly test: (lemmas: readonly NamedExpr[], search: LemmaSearch) => Promise<readonly LemmaTest[]>;
  readonly budget: Budget;
  /** The work seconds that the induction has taken. The tests get a share of that. */
  readonly workSoFar: number;
}

/**
 * Tests lemmas on the reachable states, and reuses the work of earlier runs of `induct`.
 *
 * A lemma that has survived an earlier test is not tested again. A false lemma is, because its trace refers to
 * positions in the text of the spec.
 *
 * A new test would mostly generate the same states as the last one. So the new lemmas are first evaluated on the cached
 * sample of reachable states. If they hold there, the walks are shortened by the cost of that sample, and only the
 * exhaustive search that went deepest is repeated.
 */
async function testNewLemmas(
  problem: Problem,
  lemmas: readonly NamedExpr[],
  tester: LemmaTester,
  search: LemmaSearch,
  cache: ResultCache,
): Promise<readonly LemmaTest[]> {
  const entryOf = ({ expr }: NamedExpr): Entry<Omit<UnrefutedLemma, "lemma">> =>
    cache.reachableEntry(["lemma test", search.isWithin, constraintsOf(problem)], [expr]);
  const cached = lemmas.flatMap((lemma) => {
    const known = entryOf(lemma).get();
    return known === undefined ? [] : [{ ...known, lemma }];
  });
  const untested = lemmas.filter((lemma) => !cached.some((test) => test.lemma === lemma));
  if (untested.length === 0) return cached;
  const deepestSearch = cache.reachableEntry<LemmaSearch["only"]>(["deepest search", search.isWithin]);
  const only = deepestSearch.get();
  const sampledStates = only === undefined ? 0 : confirmingStates(problem, untested, cache);
  const testWith = (subset: readonly NamedExpr[], plan: Partial<LemmaSearch>): Promise<readonly LemmaTest[]> =>
    tester.test(subset, { ...search, ...plan });
  const tests = await (sampledStates === 0
    ? testWith(untested, {})
    : testBeyondSample(untested, search.workSeconds, only, testWith));
  const results = tests.map((test): LemmaTest => {
    if (test.status === "false" || test.status === "untested" || tester.budget.spent() !== null) return test;
    const { lemma, ...result } = { ...test, states: Math.max(test.states, sampledStates) };
    entryOf(lemma).set(result);
    const { status, engine, depth } = result;
    if (sampledStates === 0 && status === "unrefuted" && engine !== undefined) deepestSearch.set({ engine, depth });
    return { ...result, lemma };
  });
  return [...cached, ...results];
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
  return searched.map((fromSearch) => {
    const fromWalks = walked.find(({ lemma }) => lemma.name === fromSearch.lemma.name) ?? fromSearch;
    return fromSearch.status === "unrefuted" && fromWalks.status === "unrefuted"
      ? { ...fromSearch, walks: fromWalks.walks }
      : fromWalks;
  });
}

/** Returns the size of the kept sample if all lemmas are TRUE in all its states, and otherwise 0. */
function confirmingStates(problem: Problem, lemmas: readonly NamedExpr[], cache: ResultCache): number {
  const states = keptSample(cache) ?? [];
  const probe = new Probe(problem);
  return lemmas.every((lemma) => states.every((state) => probe.truth(lemma, 1, state) === true)) ? states.length : 0;
}
