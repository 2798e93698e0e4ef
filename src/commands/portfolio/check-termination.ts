// When a run of `check` ends: on a complete answer, on a shortest counterexample, or after a grace period for either.
import { unknownIn } from "../../semantics/verdict/conclude.ts";
import type { Obligation } from "../../semantics/verdict/obligation.ts";
import { tuning } from "../../runtime/index.ts";
import { asksForAll, boundOf, defaultLength, type Options } from "../task/options.ts";
import { type Attempt, hasResult, hasSeenAll, isBounded, isInexact, isRefuted, ownVerdict } from "./attempt.ts";
import { failedChecks } from "./further-errors.ts";
import { checkErrorsIn, completed, depthOf, isShortest, ranked, refusalIn, violationsIn } from "./join-attempts.ts";
import { hasViolation, isEndedBySpec, lengthOf } from "./rank.ts";
import { isBoundedSearch, isExplicitSearch, isSampler } from "./roles.ts";
import { firstResultAt, type GracePeriod, graceAfter, lastResultAt, settled, type Termination } from "./termination.ts";

/** The aim of a run of `check`, of a mutant or of a lemma test. */
export interface Objective {
  readonly options: Options;
  /** The obligations of the model. Without them, each strategy's answer counts on its own. */
  readonly obligations?: readonly Obligation[] | undefined;
  /** A work budget in place of a time limit. */
  readonly workSeconds?: number;
  /** The most work seconds that a shorter trace is worth. */
  readonly shortening?: number;
}

const isRunning = (attempt: Attempt): boolean => attempt.isRunning;

/** An auxiliary strategy keeps a run going only if it has asked for more time. */
const isWorthWaitingFor = ({ isAuxiliary, outlook }: Attempt): boolean =>
  isAuxiliary !== true || outlook.until !== undefined;

/** Provers and auxiliary strategies do not look for shorter traces. */
const cannotShorten = ({ covers, isAuxiliary }: Attempt): boolean => covers === undefined || isAuxiliary === true;

/** Whether a strategy has reported a counterexample, and is still minimizing it. */
const isMinimizing = (attempt: Attempt): boolean =>
  attempt.isRunning && attempt.restartedFor === undefined && hasViolation(attempt.answer);

/** Whether a strategy has found no error up to the bound, and has skipped no state. */
const hasCoveredBound = (attempt: Attempt): boolean => isBounded(attempt) && !isInexact(attempt);

/** Returns the termination condition of a run. One that keeps going after errors is about its open checks. Once they
 *  are settled, it waits a short while for shorter traces of the failed ones. */
export function terminationOf(attempts: readonly Attempt[], objective: Objective): Termination {
  const errors = checkErrorsIn(attempts);
  const failed = failedChecks(errors);
  const open = objective.obligations?.filter(({ kind, name }) => kind !== "assumption" && !failed.includes(name));
  const haveAllFailed = failed.length > 0 && open?.length === 0;
  if (!haveAllFailed) {
    const termination = ofOpenChecks(completed(attempts, open), { ...objective, obligations: open });
    if (termination !== settled) return termination;
  }
  const withShortestTrace = failedChecks(errors.filter(({ details }) => details.isShortest));
  if (withShortestTrace.length === failed.length) return settled;
  const lastErrorAt = Math.max(...attempts.map(({ checkErrorAt }) => checkErrorAt));
  return {
    awaits: "a shorter trace",
    endsAt: graceAfter(lastErrorAt, tuning.policy.grace.short),
    isUseless: cannotShorten,
  };
}

function ofOpenChecks(attempts: readonly Attempt[], objective: Objective): Termination {
  const running = attempts.filter(isRunning);
  const hasListedEngines = objective.options.engines !== undefined;
  const isAwaited = (attempt: Attempt): boolean =>
    hasListedEngines || isWorthWaitingFor(attempt) || isMinimizing(attempt);
  if (!running.some(isAwaited) || refusalIn(attempts) !== undefined) return settled;
  if (violationsIn(attempts).length > 0) return afterViolation(attempts, objective);
  if (cannotImprove(attempts, objective.options)) return settled;

  // Only the explicit search can decide a POSTCONDITION. Its depth-first turn counts only if all else is proved.
  const hasPostcondition = objective.obligations?.some(({ kind }) => kind === "postcondition");
  const postconditionSearch = hasPostcondition ? running.find(isExplicitSearch) : undefined;
  const isPostconditionOpen = postconditionSearch?.proved.every(({ isDepthFirst }) => !isDepthFirst) ?? false;
  const complete = ranked(attempts, "complete");
  if (complete.length > 0 && !isPostconditionOpen) return afterCompleteAnswer(complete, running);
  const hasBoundedAnswer = postconditionSearch === undefined && attempts.some(isBounded);
  return whileUndecided(attempts, objective, hasBoundedAnswer);
}

/** Whether more work cannot improve the answer of a run without a counterexample. */
function cannotImprove(attempts: readonly Attempt[], options: Options): boolean {
  // a success that was reported as a partial result must not outlive its refutation by the cross-check
  if (attempts.some(isRefuted) && attempts.some(hasResult)) return true;
  if (attempts.some((attempt) => isEndedBySpec(ownVerdict(attempt)))) return true;
  if (attempts.filter(isExplicitSearch).some(({ answer }) => overflowsWithinBound(answer, options))) return true;
  // with an error beyond the bound, no engine can say more than that the bound holds
  if (attempts.some(({ beyond }) => beyond !== undefined) && attempts.some(hasCoveredBound)) return true;
  // all states are checked; the open property is not about single states, so random walks cannot decide it
  return attempts.some(hasSeenAll) && attempts.filter(isRunning).filter(isWorthWaitingFor).every(isSampler);
}

/** Whether the explicit search has overflowed its stack within the bound. The symbolic engines follow fewer calls. */
export function overflowsWithinBound(answer: Attempt["answer"], { length = defaultLength }: Options): boolean {
  const limit = unknownIn(answer);
  return limit?.cause === "recursion" && limit.depth + 1 < length;
}

/** A trusted VIEW may hide an error from the explicit search, so the bounded search, which sees past it, gets a short turn. */
function afterCompleteAnswer(complete: readonly Attempt[], running: readonly Attempt[]): Termination {
  if (!complete.every(isInexact) || !running.some(isBoundedSearch)) return settled;
  return {
    awaits: "errors that the VIEW hides",
    endsAt: graceAfter(complete[0].seconds, tuning.policy.grace.view),
    isFavoured: isBoundedSearch,
  };
}

function whileUndecided(attempts: readonly Attempt[], objective: Objective, hasBoundedAnswer: boolean): Termination {
  return {
    awaits: hasBoundedAnswer ? "a complete answer" : "an answer",
    endsAt: objective.workSeconds ?? endOfUndecided(attempts, objective.options, hasBoundedAnswer),
    // once the bound is covered, the bounded search could only repeat that answer
    isUseless: (attempt) => isBoundedSearch(attempt) && attempts.some(hasCoveredBound),
  };
}

/** An undecided run covers the bound first. Then it uses its time limit, or waits a while for a complete answer. */
function endOfUndecided(attempts: readonly Attempt[], options: Options, hasBoundedAnswer: boolean): number {
  const searches = attempts.filter((attempt) => !isSampler(attempt));
  const finished = searches.filter((attempt) => !attempt.isRunning && isBounded(attempt));
  // more time cannot complete a search that has ended as a sample
  if (options.timeoutSeconds !== undefined && !finished.some(isInexact)) return Infinity;
  // the first of these groups that the run has is responsible for the bound
  const responsible = [attempts.filter(isBoundedSearch), finished, searches].find((group) => group.length > 0);
  if (responsible === undefined || responsible.some(isRunning)) return Infinity;
  const endOfGrace = graceAfter(lastResultAt(responsible), graceOfUndecided(options, hasBoundedAnswer));
  return Math.max(endOfGrace, ...attempts.filter(isRunning).map((attempt) => requestedEnd(attempt, options)));
}

/** The wait is longest without any answer, and short if the user has asked only about a length. */
function graceOfUndecided(options: Options, hasBoundedAnswer: boolean): GracePeriod {
  const { short, long } = tuning.policy.grace;
  if (!hasBoundedAnswer) return { ...long, min: long.max };
  return boundOf(options) === undefined ? long : short;
}

/** Returns the second until which a promising strategy may extend the wait; 0 if it may not. */
function requestedEnd(attempt: Attempt, options: Options): number {
  if (!asksForAll(options)) return 0;
  if (isExplicitSearch(attempt) && options.waitsForSearch === false) return 0;
  const { until = 0, renewsWait } = attempt.outlook;
  const { search, renewal } = tuning.policy.patience;
  const renewedUntil = renewsWait ? Math.min(search, renewal * attempt.outlookAt) : 0;
  return Math.max(until, renewedUntil);
}

/** A run with a counterexample waits a short while for a shorter one, or for as many as the user wants. */
function afterViolation(attempts: readonly Attempt[], { options, shortening = Infinity }: Objective): Termination {
  const { length = defaultLength, maxErrors = 1 } = options;
  const running = attempts.filter(isRunning);
  const violations = violationsIn(attempts);
  const [best] = violations;
  const wantsMoreErrors = maxErrors > 1 && running.some(isBoundedSearch);
  if (!wantsMoreErrors && isShortest(best, attempts)) return settled;

  const isBoundOpen = depthOf(attempts) < length;
  const awaitsGivenBound = !asksForAll(options) && isBoundOpen && running.some(({ isThorough }) => isThorough);
  const minimizing = violations.filter(isMinimizing).map(({ engine }) => engine);
  const waitsLongest = wantsMoreErrors || awaitsGivenBound || minimizing.length > 0;
  const { short } = tuning.policy.grace;
  const max = Math.min(short.max, shortening);
  const grace: GracePeriod = { factor: short.factor, min: waitsLongest ? max : short.min, max };
  return {
    awaits: "a shorter trace",
    endsAt: wantsMoreErrors && isBoundOpen ? Infinity : graceAfter(firstResultAt(violations), grace),
    // a trace is minimized first; then the bounded search may show that it is a shortest one
    isFavoured: (attempt) =>
      minimizing.length > 0
        ? minimizing.includes(attempt.engine)
        : isBoundedSearch(attempt) && lengthOf(best) <= length,
    isUseless: (attempt) => attempt.engine !== best.engine && cannotShorten(attempt),
  };
}
