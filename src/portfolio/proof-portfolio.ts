// Runs the rows of `provers.ts` as a portfolio, and says what such a run is waiting for.
import type { Details, Learned } from "../answer/answer.ts";
import { InternalError } from "../base/invariant.ts";
import type { Problem } from "../core/ir/ir.ts";
import type { Reporter, StepProgress } from "../eval/verdict/report.ts";
import { type Evidence, mapFindings, unanswered } from "../eval/verdict/evidence.ts";
import { copyOf } from "../frontend/model/index.ts";
import { hasWideIntegers } from "../proof/has-wide-integers.ts";
import { setsNamedBy } from "../proof/generalization/generalize.ts";
import { traceByWalks } from "../proof/provers/finite/trace-by-walks.ts";
import { Pipeline } from "../proof/provers/pipeline.ts";
import type { ProofResult } from "../proof/task.ts";
import { tuning } from "../runtime/index.ts";
import { heapForHelper } from "../runtime/memory.node.ts";
import { type Attempt, hasResult, ownVerdict, ranked } from "./attempt.ts";
import { contradictions, failureWarnings, isRefuted } from "./failures.ts";
import { inlineExecutor, type StrategyExecutor, workerExecutor } from "./executors.ts";
import type { PlainOptions } from "./options.ts";
import type { Seat, Standing } from "./policy.ts";
import { Portfolio } from "./portfolio.ts";
import { graceAfter, settled } from "./standing.ts";
import type { StrategyEvent, Subject } from "./strategy.ts";
import { nothingKnown, type Prover, strategyOf } from "./provers.ts";
import { strengthOf } from "./rank.ts";
import type { Finding } from "../eval/verdict/verdict.ts";
import { verdictOf } from "../eval/verdict/conclude.ts";

export interface ProofRequest {
  readonly name: string;
  readonly prover: Prover;
  /** With `hasWorker`, it gets one if the model can be copied. The others share this thread, and its parser. */
  readonly seat: Seat;
  readonly options: PlainOptions;
}

export interface ProofPlan {
  /** The first is the main strategy. If nothing is decided, the run reports its reason or its failure. */
  readonly requests: readonly ProofRequest[];
  /** Called with each complete search result and each proof, while the run still looks for a better one. */
  readonly onKnown?: ((report: ProofResult) => void) | undefined;
}

type ProverOf = (attempt: Pick<Attempt<string>, "engine">) => Prover;

/** Joins a run while an error is known to be reachable. The bounded search has this delay to find a shortest trace. */
export const walks: Prover = { seat: () => tuning.prove.strategies.walks, run: traceByWalks };

/** Runs provers until one has a proof or a counterexample, and returns the best report. */
export async function runProofPortfolio(subject: Subject, plan: ProofPlan): Promise<ProofResult> {
  const { requests, onKnown } = plan;
  const inWorkers = requests.filter(({ seat }) => seat.hasWorker).map(({ name }) => name);
  const { run, problem } = subject;
  const proverOf: ProverOf = ({ engine }) => requests.find(({ name }) => name === engine)?.prover ?? walks;
  const executor: StrategyExecutor = (request, listener) => {
    const copy = inWorkers.includes(request.name) ? copyOf(subject.model) : null;
    return (copy === null ? inlineExecutor(subject) : workerExecutor(copy, heapForHelper()))(request, listener);
  };
  const pipeline = new Pipeline();
  const start = ({ name, prover, seat, options }: ProofRequest): void =>
    portfolio.add({ name, load: async () => strategyOf(prover, pipeline), options }, seat);
  // the best inductive lemmas so far, which are reported if there is no proof
  let learned: Learned | undefined;
  const withLearned = (result: ProofResult): ProofResult & Evidence<Details> =>
    learned === undefined || verdictOf(result).kind !== "unknown"
      ? result
      : { ...result, details: { ...result.details, learned } };
  const react = (attempt: Attempt<string>, event: StrategyEvent): void => {
    if (event.kind === "note") return run.reporter.note(event.text);
    if (event.kind === "progress" && event.progress.isCertifying !== undefined) return;
    if (event.kind === "progress") return reactToProgress(portfolio, event.progress, run.reporter, plan, start);
    if ("answer" in event && strengthOf(verdictOf(event.answer)) === "complete" && !knowsOfError(portfolio))
      onKnown?.(event.answer);
    if (event.kind === "bound" && isBetter(event.answer.details.learned, learned)) {
      learned = event.answer.details.learned;
      if (portfolio.attempts.every((a) => a.answer === null || verdictOf(a.answer).kind === "unknown"))
        onKnown?.(withLearned(unfinished("incomplete")));
    }
    // once the budget is spent, all remaining events arrive, and one of them may be a proof
    if (attempt.isRunning || run.budget.spent() !== null) return;
    const mining = requests.find(({ prover }) => prover.candidates === "mined");
    const isIc3 = proverOf(attempt).domains === "infers";
    // mining has ended at once if the random walks of `hasWideIntegers` have missed the unbounded values
    if (isIc3 && mining !== undefined && hasMetUnboundedValues(attempt) && !hasWideIntegers(problem)) {
      portfolio.cancel(mining.name);
      start({ ...mining, options: { ...mining.options, isChosen: true } });
    }
  };
  const standingOf = (attempts: readonly Attempt<string>[]): Standing => standingOfProof(attempts, proverOf, problem);
  const portfolio = new Portfolio(executor, { workers: 1 + inWorkers.length, budget: run.budget, standingOf, react });
  requests.forEach(start);
  return withLearned(bestProof(await portfolio.run(), proverOf, subject));
}

/** Whether a prover has ended with a proof or an error. A complete search does not count: it has no invariant. */
const isDecided = (attempt: Attempt<string>): boolean =>
  !attempt.isRunning && !["unknown", "holds"].includes(ownVerdict(attempt)?.kind ?? "unknown");

/** Whether a prover has found that an error is reachable. IC3 can know this without having a trace. */
const knowsOfError = ({ attempts }: Portfolio<string>): boolean => attempts.some((a) => a.isErrorReachable === true);

const hasMetUnboundedValues = ({ answer }: Attempt<string>): boolean =>
  answer?.findings.some((finding) => finding.kind === "unknown" && finding.isUnbounded === true) === true;

/** Forwards a progress report. While an error is known to be reachable, guided search looks for a trace to it. */
function reactToProgress(
  portfolio: Portfolio<string>,
  progress: StepProgress,
  reporter: Reporter,
  { requests, onKnown }: ProofPlan,
  start: (request: ProofRequest) => void,
): void {
  if (progress.isErrorReachable === undefined) return reporter.step(progress);
  const isErrorReachable = knowsOfError(portfolio);
  const name = "walks";
  if (isErrorReachable) {
    if (!portfolio.attempts.some((a) => a.engine === name && a.isRunning))
      start({ name, prover: walks, seat: walks.seat(nothingKnown), options: { seed: requests[0].options.seed } });
    onKnown?.(unfinished("incomplete")); // withdraws a success that was already reported
  } else {
    portfolio.cancel(name);
  }
  reporter.step({ ...progress, isErrorReachable });
}

/** A run ends on an error or a proof, unless that is hard to read or names elements of a set. Then it waits a while for
 *  a proof from a smaller model. */
function standingOfProof(attempts: readonly Attempt<string>[], proverOf: ProverOf, problem: Problem): Standing {
  const { long, generalizing } = tuning.policy.grace;
  const [main] = attempts;
  if (main.failure !== null || attempts.some(isRefuted)) return settled;
  const running = attempts.filter(({ isRunning }) => isRunning);
  const namesOf = (test: (prover: Prover) => boolean): readonly string[] =>
    running.filter((a) => test(proverOf(a))).map(({ engine }) => engine);
  const decided = attempts.filter(isDecided);
  if (decided.length === 0) {
    const lacksDomains = attempts.some((a) => !a.isRunning && proverOf(a).domains === "infers");
    const useless = namesOf(({ domains }) => lacksDomains && domains === "needs");
    // Houdini alone has a limit, since Z3 may never end on nonlinear arithmetic
    const isHoudiniLast = running.every((a) => a !== main && proverOf(a).candidates === "stated");
    const endsAt = Math.max(...attempts.map(({ seconds }) => seconds)) + long.max;
    return { awaits: "an answer", useless, ...(isHoudiniLast && { endsAt }) };
  }
  const isFinal = ({ answer }: Attempt<string>): boolean =>
    answer !== null &&
    (answer.details.certificate?.clauses ?? 0) <= tuning.prove.readableClauses &&
    setsNamedBy(answer, problem).length === 0;
  const useless = namesOf(({ generalizes }) => generalizes !== true);
  if (decided.some(isFinal) || useless.length === running.length) return settled;
  const endsAt = graceAfter(Math.min(...decided.map(({ seconds }) => seconds)), generalizing);
  return { awaits: "a more general proof", useless, endsAt };
}

/** Prefers the lemmas that include more of the given ones, and then the more numerous ones. `found` wins a tie. */
function isBetter(found: Learned | undefined, known: Learned | undefined): boolean {
  if (found === undefined || known === undefined) return found !== undefined;
  if (found.unproved.length !== known.unproved.length) return found.unproved.length < known.unproved.length;
  return found.conjuncts.length >= known.conjuncts.length;
}

function unfinished(reason: "interrupted" | "timeout" | "incomplete"): Evidence {
  return { ...unanswered(reason, "the proof was not finished"), engine: "ic3", solver: "talus-sat" };
}

/**
 * Returns the strongest result of the run, or else the most informative `unknown`. Throws if the main strategy has
 * failed, or if another has crashed and nothing is decided.
 */
function bestProof(attempts: readonly Attempt<string>[], proverOf: ProverOf, { run }: Subject): ProofResult {
  const [main] = attempts;
  const best = ranked(attempts).find(hasResult);
  const crash = attempts.find((a) => a.failure?.failure === "bug")?.failure;
  const failure = main.failure ?? (best === undefined ? crash : null);
  if (failure != null) throw failure.error ?? new InternalError(failure.message);
  const reason = run.budget.signal.aborted ? "interrupted" : "timeout";
  // if mining has run, its reason for `unknown` says more than IC3's lack of finite domains
  const mined = attempts.find((a) => proverOf(a).candidates === "mined" && a.answer?.engine != null && !main.isRunning);
  const result = best?.answer ?? mined?.answer ?? main.answer ?? unfinished(reason);
  // the scheduler stops a strategy by its signal, whatever the cause
  const blamed = (finding: Finding): Finding =>
    finding.kind === "unknown" && finding.reason === "interrupted" ? { ...finding, reason } : finding;
  return {
    ...mapFindings(result, blamed),
    engine: result.engine ?? "ic3",
    solver: result.solver ?? "talus-sat",
    warnings: [...result.warnings, ...failureWarnings(attempts, verdictOf(result)), ...contradictions(attempts)],
    stats: { solverSeconds: 0, terms: 0, ...result.stats },
  };
}
