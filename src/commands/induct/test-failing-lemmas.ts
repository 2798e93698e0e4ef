import type { LemmaTest } from "../answer/index.ts";
import { withGreatestWitness } from "../../proofs/induction/greatest-witness.ts";
import type { Obligation } from "../../proofs/induction/obligation.ts";
import type { ResultCache, Entry } from "../../proofs/induction/result-cache.ts";
import { checksOf } from "../../core/ir/checks-of.ts";
import { expressionKey } from "../../core/ir/expression-key.ts";
import type { NamedExpr, Problem, Program } from "../../core/ir/ir.ts";
import type { Wrong } from "../../core/ir/wrong.ts";
import type { TraceState } from "../../core/trace/trace.ts";
import { EvaluationError } from "../../semantics/evaluator/index.ts";
import { splitConjuncts } from "../../semantics/problem/split-conjuncts.ts";
import { isCounterexample } from "../../semantics/verdict/verdict.ts";
import { tuning, type Budget } from "../../runtime/index.ts";
import { falseLemmas, type UnrefutedLemma } from "../answer/lemma-test.ts";
import { Probe } from "../../engines/shared/cross-check/probe.ts";
import { constraintsOf } from "../../semantics/verdict/restriction.ts";
import { sampleOf, statesWithin } from "../../engines/shared/cross-check/sample.ts";
import { replayedWalk } from "../../engines/shared/cross-check/sampled-error.ts";
import { refutingBehaviours } from "./refuting-behaviours.ts";
import { checkOf, isProperty } from "../../proofs/induction/is-property.ts";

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
  for (const { kind, conjunct: lemma, counterexamples } of obligations.filter(isOfLemma)) {
    const [verdict] = counterexamples.filter(isCounterexample);
    lemmas.set(lemma.name, lemma);
    // A failure in an initial state already shows that the lemma is false.
    if (kind === "initiation" && !tests.has(lemma.name))
      tests.set(lemma.name, { lemma, status: "false", counterexample: verdict });
  }
  const open = [...lemmas.values()].filter(({ name }) => !tests.has(name));
  const { workSeconds } = tester;
  // As in the induction, only the safety properties must hold after a step outside an ACTION_CONSTRAINT. The other
  // lemmas are tested within it (`isWithin`).
  const safetyConjuncts = safety.flatMap((property) => splitConjuncts(problem.program, property));
  const ofSafety = new Set(safetyConjuncts.map(({ name }) => name));
  const hasActionConstraint = checksOf(problem, "restriction", "step").length > 0;
  const isSafety = (lemma: NamedExpr): boolean => ofSafety.has(lemma.name) || isProperty(lemma);
  for (const [isWithin, group] of Map.groupBy(open, (lemma) => hasActionConstraint && !isSafety(lemma))) {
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

/** Whether the obligation fails because of its lemma. That Init, Next or a constraint is undefined says nothing about one. */
function isOfLemma({ conjunct, counterexamples }: Obligation): boolean {
  const verdict = counterexamples.at(0);
  return (
    verdict !== undefined && isCounterexample(verdict) && "property" in verdict && verdict.property === conjunct.name
  );
}

/** Returns the tests of the lemmas that are false in an initial state, on a walk of the cross-check's sample, or in a
 *  behaviour that has refuted an earlier lemma. The searches then only look for a shorter behaviour. */
export async function testSampledLemmas(
  problem: Problem,
  safety: readonly NamedExpr[],
  obligations: readonly Obligation[],
  tester: LemmaTester,
  cache: ResultCache,
): Promise<readonly LemmaTest[]> {
  const probe = new Probe(problem);
  const kept = refutingBehaviours(problem, cache);
  const walks = [...kept, ...sampleOf(problem).walks.map(statesWithin)];
  const sampled = new Map<string, LemmaTest>();
  for (const [name, [{ kind, conjunct: lemma }]] of Map.groupBy(
    obligations.filter(isOfLemma),
    (o) => o.conjunct.name,
  )) {
    if (kind === "initiation") continue;
    const check = checkOf(lemma);
    const refutationsIn = (walk: readonly TraceState[]): readonly { states: typeof walk; claim: Wrong }[] => {
      for (const [i, { values }] of walk.entries()) {
        if (check.about === "step" && i === 0) continue;
        const truth =
          check.about === "step"
            ? probe.truth(lemma, i, walk[i - 1].values, values)
            : probe.truth(lemma, i + 1, values);
        // a kept behaviour may be the only evidence that the lemma is undefined
        if (truth === false || (truth instanceof EvaluationError && kept.includes(walk)))
          return [{ states: walk.slice(0, i + 1), claim: { kind: truth ? "evaluation-error" : "violated", check } }];
      }
      return [];
    };
    const [shortest] = walks.flatMap(refutationsIn).sort((a, b) => a.states.length - b.states.length);
    const counterexample = shortest === undefined ? null : replayedWalk(problem, shortest.states, shortest.claim);
    if (counterexample !== null) sampled.set(name, { lemma, status: "false", counterexample });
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
}

/** The searches of `check`, as a test of state predicates. */
export interface LemmaTester {
  readonly test: (lemmas: readonly NamedExpr[], search: LemmaSearch) => Promise<readonly LemmaTest[]>;
  readonly budget: Budget;
  /** The work for one test; see `testWork`. */
  readonly workSeconds: number;
}

/** Returns the work for a test of lemmas: a share of what the induction takes without a cache. `workSoFar` is what it has
 *  taken in this run, so the costliest earlier run on this spec stands for the results that this one has reused. */
export function testWork(workSoFar: number, spec: string, cache: ResultCache): number {
  const entry = cache.lastingEntry<number>(["milliseconds of the induction", spec]);
  const earlier = (entry.get() ?? 0) / 1000;
  entry.set(Math.round(1000 * Math.max(earlier, workSoFar)));
  const { minWork, maxWork } = tuning.counterexamplesToInduction.test;
  return Math.min(maxWork, Math.max(minWork, (earlier + workSoFar) / 5));
}

/** Tests lemmas on the reachable states, except those that have survived a test of about this length in an earlier run. */
export async function testNewLemmas(
  problem: Problem,
  lemmas: readonly NamedExpr[],
  tester: LemmaTester,
  search: LemmaSearch,
  cache: ResultCache,
): Promise<readonly LemmaTest[]> {
  type Survival = { readonly result: Omit<UnrefutedLemma, "lemma">; readonly milliseconds: number };
  const entryOf = ({ expr }: NamedExpr): Entry<Survival> =>
    cache.reachableEntry(["lemma test", search.isWithin, constraintsOf(problem)], [expr]);
  const milliseconds = Math.round(1000 * search.workSeconds);
  const isEnough = (known: Survival): boolean =>
    known.result.status === "true" ||
    known.milliseconds >= tuning.counterexamplesToInduction.test.enough * milliseconds;
  const cached = lemmas.flatMap((lemma) => {
    const known = entryOf(lemma).get();
    return known !== undefined && isEnough(known) ? [{ ...known.result, lemma }] : [];
  });
  const untested = lemmas.filter((lemma) => !cached.some((test) => test.lemma === lemma));
  const tests = untested.length === 0 ? [] : await tester.test(untested, search);
  for (const test of tests) {
    if (test.status === "false" || test.status === "untested" || tester.budget.spent() !== null) continue;
    const { lemma, ...result } = test;
    entryOf(lemma).set({ result, milliseconds });
  }
  return [...cached, ...tests];
}
