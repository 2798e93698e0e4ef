// Mutation testing: checks the original model, and then its mutants in rounds of growing budgets.
import { counterexampleTest, violatedProperties } from "../../analysis/mutation/killing-traces.ts";
import { type Checked, type EngineName, isSuccess, type Details } from "../answer/index.ts";
import type { Evidence } from "../../semantics/verdict/evidence.ts";
import type { Mutant, MutantStatus } from "../answer/mutation.ts";
import { invariant } from "../../base/invariant.ts";
import { noSpan } from "../../base/span.ts";
import { renderPlace } from "../../core/diagnostic/index.ts";
import type { Problem } from "../../core/ir/ir.ts";
import { modelDiagnostic } from "../../frontend/model/catalogue.ts";
import { type Model, pose } from "../../frontend/model/index.ts";
import { listMutations } from "../../frontend/mutation/list-mutations.ts";
import { isScored, keyOf } from "../../frontend/mutation/operators.ts";
import { readsEnabled } from "../../frontend/mutation/reads-enabled.ts";
import { checkAbilities } from "../runner/answer/merge-attempts.ts";
import { skipsStates, strengthOf } from "../portfolio/rank.ts";
import { begin } from "../task/run.ts";
import { refused } from "../runner/answer/refused.ts";
import { timeoutSignal } from "../../runtime/clock.ts";
import { checkpoint, linkedSignal, stopwatch, tuning } from "../../runtime/index.ts";
import { check } from "./check.ts";
import { inSortedOrder } from "../stages/fold-orders.ts";
import type { Options, OptionsOf } from "./options.ts";
import { type MutantChecker, mutantCheckers } from "../jobs/mutant-checkers.ts";
import { type Counterexample, isCounterexample, type Verdict } from "../../semantics/verdict/verdict.ts";
import { verdictOf } from "../../semantics/verdict/conclude.ts";
import type { Coverage } from "../../semantics/verdict/coverage.ts";
import { answerOf } from "../runner/answer/answer-of.ts";

/** A retry starts from scratch, so its budget is much larger. */
const retryGrowth = 4;

/** The retries of a mutant, with a time limit. The last budget is about an hour. */
const maxRetries = 5;

/** Partial reports in a run, in case it is killed. Each holds all traces so far. */
const maxDrafts = 20;

export type MutateOptions = OptionsOf<
  "seed" | "trustView" | "workers" | "memoryMegabytes" | "onDraft" | "mutant" | "threshold"
>;

/** Mutation testing: checks the model, then changes one place of its behaviour at a time and checks whether a property
 *  notices. `details.mutation` has the mutants, unless the original fails. */
export function mutate(model: Model, options: MutateOptions = {}): Promise<Checked> {
  return mutateWith(model, options, mutantCheckers(model, options, null));
}

/** Checks the model, and then its mutants on all `checkers`. The answer is that of the original, with the mutants in
 *  `details.mutation` if it passes. */
export async function mutateWith(
  model: Model,
  options: MutateOptions,
  checkers: readonly MutantChecker[],
): Promise<Checked> {
  const run = begin(options);
  const { problem, diagnostics } = pose(model, checkAbilities);
  if (problem === null) return refused("mutate", model, diagnostics, run);
  const mutants = mutantsOf(model);
  if (options.mutant !== undefined) return checkOne(model, mutants, options);
  // Pass the time limit as a signal: with a limit of its own, `check` would use all of it.
  const signal = linkedSignal(run.budget.signal, timeoutSignal(run.budget.deadline.left()));
  const withoutListeners = { timeoutSeconds: undefined, onDraft: undefined, onProgress: undefined };
  run.reporter.note("Checking the original.");
  // The effort of the original sets the budget of every mutant, and mutants are searched without symmetry detection.
  const limited: Options = {
    ...options,
    ...withoutListeners,
    signal,
    waitsForSearch: false,
    detectsSymmetry: false,
    diskMegabytes: 0,
  };
  const original = await check(inSortedOrder(model), limited);
  if (!isSuccess(original.verdict)) {
    run.reporter.note("The original does not pass, so no mutant was checked.");
    const { verdict } = original;
    const isLate = verdict.kind === "unknown" && run.budget.deadline.expired();
    const findings = isLate ? [{ ...verdict, reason: "timeout" } as const] : original.findings;
    return answerOf({ ...original, command: "mutate", findings });
  }
  const checks = [...problem.checks.filter(({ role }) => role === "required"), ...problem.liveness];
  const report = { properties: [...new Set(checks.map(({ name }) => name))], threshold: options.threshold };
  const answer = (): Checked => ({
    ...original,
    command: "mutate",
    details: { mutation: { ...report, mutants: [...mutants] } },
    stats: run.measured({}),
  });
  const elapsed = stopwatch();
  const onResult = (): void => {
    const decided = mutants.filter(({ status }) => status !== "pending").length;
    const count = (status: MutantStatus): string => `${mutants.filter((m) => m.status === status).length} ${status}`;
    const counts = `${count("killed")}, ${count("survived")}, ${count("undecided")}`;
    const phase = `${decided} of ${mutants.length} mutants: ${counts}`;
    run.reporter.step({ unit: "mutant", depth: decided, phase, seconds: elapsed(), terms: 0 });
    const mutantsPerDraft = Math.ceil(mutants.length / maxDrafts);
    const isScoreReady = decided === mutants.filter(isScored).length;
    if (decided % mutantsPerDraft === 0 || isScoreReady) options.onDraft?.(answer(), run.budget.millisecondsLeft());
  };
  run.reporter.note(`Checking ${mutants.length} ${mutants.length === 1 ? "mutant" : "mutants"}.`);
  onResult();
  const maySkip = skipsStates(original.verdict);
  const hasTimeLimit = run.budget.deadline.left() !== null;
  await checkInRounds({ model, mutants, checkers, maySkip, signal, onResult }, original, hasTimeLimit);
  const missed = bugOfOriginal(problem, mutants);
  if (missed === undefined) return answer();
  run.reporter.note("The trace of a mutant is a behaviour of the original, so the original does not pass.");
  return answerOf({
    ...answer(),
    findings: [missed],
    covered: [],
    obligations: undefined,
    details: { isShortest: false },
  });
}

/**
 * Returns a mutant's counterexample that the original has too. An original that passed only up to a bound may have a
 * deeper bug of its own, which must not count as a kill.
 */
function bugOfOriginal(original: Problem, mutants: readonly Mutant[]): Counterexample | undefined {
  return mutants
    .flatMap(({ verdict }) => verdict ?? [])
    .filter(isCounterexample)
    .find(counterexampleTest(original));
}

/** Returns the mutants of a model, all pending. */
export function mutantsOf(model: Model): Mutant[] {
  const { problem } = pose(model, { ...checkAbilities, generators: false });
  const mutations = problem === null ? [] : listMutations(problem, model.algorithms.length > 0);
  return mutations.map((mutation, i) => ({ ...mutation, id: i + 1, status: "pending", verdict: null, killedBy: [] }));
}

/** Returns the model that every command reads as this mutant. */
export function mutantModel(model: Model, mutant: Mutant): Model {
  return { ...model, request: { ...model.request, mutation: keyOf(mutant) } };
}

/** Checks a single mutant. Its certificate is omitted, since a certificate extends the unmutated spec. */
async function checkOne(model: Model, mutants: readonly Mutant[], options: MutateOptions): Promise<Checked> {
  const mutant = mutants.find(({ id }) => id === options.mutant);
  if (mutant === undefined) {
    const missing = modelDiagnostic("E795", { mutant: `${options.mutant}: it has ${mutants.length}` }, noSpan);
    return refused("mutate", model, [missing], begin(options));
  }
  const place = renderPlace(mutant.span, model.sources, { color: false });
  options.onNote?.(`Mutant ${mutant.id}: ${mutant.description}\n${place}`);
  const shown = ({ details: { certificate, theorem, ...details }, ...rest }: Checked): Checked => ({
    ...rest,
    command: "mutate",
    details,
  });
  const onDraft: MutateOptions["onDraft"] = (partial, milliseconds) => options.onDraft?.(shown(partial), milliseconds);
  return shown(await check(inSortedOrder(mutantModel(model, mutant)), { ...options, onDraft }));
}

/** The state that all rounds share. */
interface Campaign {
  readonly model: Model;
  /** Updated in place. */
  readonly mutants: Mutant[];
  readonly checkers: readonly MutantChecker[];
  /** Whether a search that skips states, as with a VIEW, shows survival: only if the original has that caveat too. */
  readonly maySkip: boolean;
  readonly signal: AbortSignal;
  readonly onResult: () => void;
}

/** Checks the mutants in rounds. Those that drop a guard wait for the second round, since the trace of a weakened guard
 *  kills them too. Undecided mutants are then retried on a larger budget: once, or until the time limit. The engine
 *  that completed the original leads for each mutant, with twice the time that it took. The mutants of IF
 *  conditions come after all that, so that neither their traces nor their time affect the score. */
async function checkInRounds(campaign: Campaign, original: Checked, hasTimeLimit: boolean): Promise<void> {
  const { minBudget } = tuning.mutation;
  const winner = original.details.engines?.find(({ verdict }) => verdict && strengthOf(verdict) === "complete");
  const lead = winner?.engine ?? "walks";
  const budget = Math.max(minBudget, 2 * (winner?.seconds ?? 0));
  for (const scored of [true, false]) {
    const round = (isDue: (mutant: Mutant) => boolean, workSeconds: number): Promise<void> =>
      checkRound(campaign, (mutant) => isScored(mutant) === scored && isDue(mutant), lead, workSeconds);
    await round(({ operator }) => operator !== "drop-guard", budget);
    await round(({ status }) => status === "pending", budget);
    for (let retry = 1; retry <= (hasTimeLimit ? maxRetries : 1); retry++)
      await round(({ status }) => status === "undecided", budget * retryGrowth ** retry);
  }
}

/** Checks the mutants that are due. It first tries the known counterexamples on each, but only those of earlier rounds,
 *  so that no result depends on which checker finishes first. */
async function checkRound(
  { model, mutants, checkers, maySkip, signal, onResult }: Campaign,
  isDue: (mutant: Mutant) => boolean,
  lead: EngineName,
  workSeconds: number,
): Promise<void> {
  const killed = mutants.filter(({ status, traceOf }) => status === "killed" && traceOf === undefined);
  const decide = async (mutant: Mutant, checker: MutantChecker): Promise<Mutant> => {
    const mutated = mutantModel(model, mutant);
    const { problem } = pose(mutated, checkAbilities);
    invariant(problem !== null, "a listed mutation applies");
    const kills = counterexampleTest(problem);
    const killer = killed.find(({ verdict }) => kills(verdict));
    if (killer?.verdict != null) {
      const killedBy = readsEnabled(problem) ? violatedProperties(problem, killer.verdict) : killer.killedBy;
      return { ...mutant, status: "killed", verdict: killer.verdict, killedBy, traceOf: killer.id };
    }
    const result = await checker({ request: mutated.request, lead, workSeconds }, signal);
    const decided = withResult(mutant, problem, result, maySkip);
    return signal.aborted && decided.status === "undecided" ? mutant : decided;
  };
  const queue = mutants.filter(isDue).values(); // one iterator, which all checkers share
  const drain = async (checker: MutantChecker): Promise<void> => {
    for (const mutant of queue) {
      await checkpoint(signal);
      if (signal.aborted) return;
      mutants[mutant.id - 1] = await decide(mutant, checker);
      onResult();
    }
  };
  await Promise.all(checkers.map(drain));
}

function withResult(mutant: Mutant, problem: Problem, result: Evidence<Details>, maySkip: boolean): Mutant {
  // the text of each invariant would make memory grow with the number of mutants
  const withoutText = (one: Coverage): Coverage =>
    one.basis.kind === "certificate" ? { ...one, basis: { ...one.basis, invariant: "" } } : one;
  const verdict = verdictOf({ ...result, covered: result.covered.map(withoutText) });
  return {
    ...mutant,
    verdict,
    status: statusOf(verdict, result.details, maySkip),
    killedBy: violatedProperties(problem, verdict),
  };
}

function statusOf(verdict: Verdict, details: Details, maySkip: boolean): MutantStatus {
  if (verdict.kind === "violated" || verdict.kind === "assert" || verdict.kind === "assumption") return "killed";
  if (verdict.kind === "deadlock" || verdict.kind === "evaluation-error") return verdict.kind;
  if (strengthOf(verdict) !== "complete") return "undecided";
  if (details.isEquivalent === true) return "equivalent";
  return skipsStates(verdict) && !maySkip ? "undecided" : "survived";
}
