import type { LemmaTest } from "../../answer/index.ts";
import { groupBy } from "../../base/group-by.ts";
import { withGreatestWitness } from "../../certificate/induction/greatest-witness.ts";
import type { Obligation } from "../../certificate/induction/obligation.ts";
import type { ResultCache } from "../../certificate/induction/result-cache.ts";
import { checksOf } from "../../core/ir/checks-of.ts";
import { expressionKey } from "../../core/ir/expression-key.ts";
import type { NamedExpr, Problem, Program } from "../../core/ir/ir.ts";
import { splitConjuncts } from "../../eval/problem/split-conjuncts.ts";
import { isCounterexample } from "../../eval/verdict/verdict.ts";
import { tuning } from "../../runtime/index.ts";
import { type LemmaTester, testNewLemmas } from "./test-new-lemmas.ts";

/** After a failed induction, searches the reachable states to tell the false conjuncts ("lemmas") of the candidate from
 *  those that are only too weak. The results are in the order of the obligations. Only conjuncts with a failed
 *  obligation are tested: if any conjunct is false in a reachable state, the first one to become false fails an
 *  obligation. */
export async function testFailingLemmas(
  problem: Problem,
  safety: readonly NamedExpr[],
  obligations: readonly Obligation[],
  tester: LemmaTester,
  cache: ResultCache,
): Promise<readonly LemmaTest[]> {
  const lemmas = new Map<string, NamedExpr>();
  const tests = new Map<string, LemmaTest>();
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

/** Returns the names of the predicates whose only conjunct is the lemma. */
function consistingOf(program: Program, lemma: NamedExpr, predicates: readonly NamedExpr[]): readonly string[] {
  const key = expressionKey(lemma.expr);
  const isLemma = ({ expr }: NamedExpr): boolean => expressionKey(withGreatestWitness(program, expr)) === key;
  return predicates.filter((predicate) => splitConjuncts(program, predicate).every(isLemma)).map(({ name }) => name);
}
