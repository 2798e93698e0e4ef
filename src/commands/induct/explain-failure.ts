// What follows the verdict of a failed induction, in the order in which a person needs it. Each part is published when
// it is known, and no later part changes it.
import type { Model } from "../../frontend/model/index.ts";
import { evaluable, type Obligation } from "../../proofs/induction/obligation.ts";
import type { ResultCache } from "../../proofs/induction/result-cache.ts";
import type { StepStore } from "../../proofs/induction/step-store.ts";
import type { Row } from "../../proofs/inference/sources/templates/scopes.ts";
import type { AdviceLevel } from "../../proofs/task.ts";
import type { Budget } from "../../runtime/index.ts";
import type { Induction, LemmaTest } from "../answer/index.ts";
import { lemmaRows } from "../answer/lemma-row.ts";
import { falseLemmas } from "../answer/lemma-test.ts";
import type { AdviceGuard } from "./advice-guard.ts";
import type { Decision, Settings } from "./decide-induction.ts";
import { withChanges } from "./mark-changes.ts";
import type { InductionTask } from "./pose-induction.ts";
import { reachableSample } from "./reachable-sample.ts";
import { keepRefutations } from "./refuting-behaviours.ts";
import { suggestLemmas } from "./suggest-lemmas.ts";
import { type LemmaTester, testFailingLemmas, testSampledLemmas } from "./test-failing-lemmas.ts";

/** The inputs of the advice. */
export interface AdviceInputs {
  readonly model: Model;
  readonly task: InductionTask;
  readonly settings: Settings;
  readonly budget: Budget;
  readonly cache: ResultCache;
  readonly steps: StepStore;
  readonly tester: LemmaTester;
  /** Whether the client shows more than one counterexample. */
  readonly showsAll: boolean;
  readonly advice: AdviceLevel;
  /** Tells the obligations among which the user wants a failure; null without such a choice. */
  readonly isInFocus: ((o: Obligation) => boolean) | null;
  readonly guard: AdviceGuard;
  /** Runs with the same key compare their rows. */
  readonly rowsKey: string;
}

/** The fields of an `Induction` that grow after its verdict. */
export type Findings = Pick<
  Induction,
  "obligations" | "awaits" | "first" | "lemmaTests" | "suggestions" | "lateRefutations"
>;

/** Whether the text draws on a counterexample even if it is not the target: as the behaviour of a false lemma, or for the
 *  place of an undefined expression. */
const isQuoted = ({ kind, conjunct }: Obligation): boolean =>
  kind === "initiation" || conjunct.name.endsWith(evaluable(""));

/** Returns the obligations with the advice on them. Precondition: one of them fails. */
export async function explainFailure(
  inputs: AdviceInputs,
  decision: Decision,
  publish: (findings: Findings) => void,
): Promise<Findings> {
  const { task, cache, tester, guard, isInFocus } = inputs;
  const { problem, safety } = task;
  const rowsNow = (): ReturnType<typeof lemmaRows> =>
    withChanges(lemmaRows(decision.obligations), decision.obligations, inputs.rowsKey, cache, inputs.budget);
  const minimize = (isWanted: (o: Obligation) => boolean): Promise<unknown> =>
    guard.run("minimization", () => decision.minimize(isWanted));
  const decidePostponed = (isWanted?: (o: Obligation) => boolean): Promise<unknown> =>
    guard.run("postponed obligations", () => decision.decidePostponed(isWanted));
  const isChosen = (o: Obligation): boolean => o.answer === "fails" && isInFocus?.(o) === true;
  if (isInFocus !== null && !decision.obligations.some(isChosen)) await decidePostponed(isInFocus);
  await minimize(isQuoted);
  const early =
    (await guard.run("lemma tests", () => testSampledLemmas(problem, safety, decision.obligations, tester, cache))) ??
    [];
  const refuted = falseLemmas(early).map(({ lemma }) => lemma.name);
  const isWeak = (o: Obligation): boolean => o.answer === "fails" && !refuted.includes(o.conjunct.name);
  const chosen = decision.obligations.findIndex(isChosen);
  const target = chosen < 0 ? decision.obligations.findIndex(isWeak) : chosen;
  const first = { rows: rowsNow(), refuted, target, focused: decision.obligations[chosen]?.conjunct.name };
  /** The failures that a further lemma may repair, with the target first. */
  const repairable = (): readonly Obligation[] => {
    const aimed = decision.obligations[target];
    return aimed !== undefined && isWeak(aimed) ? [...new Set([aimed, ...decision.obligations.filter(isWeak)])] : [];
  };
  let findings: Omit<Findings, "obligations"> = { first, lemmaTests: early };
  const sofar = (): Findings => ({ ...findings, obligations: decision.obligations });
  publish({ ...sofar(), awaits: "counterexample" });

  await minimize((o) => o === decision.unrevised[target]);
  if (inputs.advice === "none") return sofar();
  publish({ ...sofar(), awaits: "conjectures" });

  const sample = (): readonly Row[] => reachableSample(problem, cache, early)();
  const suggest = await guard.run("conjectures", () => suggestLemmas(inputs, repairable(), sample));
  const suggestions = (): Promise<Findings["suggestions"]> =>
    guard.run("conjectures", async () => suggest?.(repairable()));
  findings = { ...findings, suggestions: await suggestions() };
  publish({ ...sofar(), awaits: "searches" });

  await decidePostponed();
  await minimize((o) => inputs.showsAll || isQuoted(o));
  rowsNow(); // the next run compares its rows with the final ones
  const testAll = async (): Promise<readonly LemmaTest[]> => {
    const all = await testFailingLemmas(problem, safety, decision.obligations, tester, cache, early);
    keepRefutations(all, cache);
    return all;
  };
  const lemmaTests = (await guard.run("lemma tests", testAll)) ?? early;
  findings = { first, lemmaTests, suggestions: await suggestions() };
  publish({ ...sofar(), awaits: "supports" });

  await guard.run("supports", () => decision.findSupport());
  return sofar();
}
