// What a run of `check`, a mutant or a lemma test is still waiting for, given the evidence of its strategies.
// docs/internals/portfolio.md has the waits.
import { unknownIn } from "../eval/verdict/conclude.ts";
import type { Obligation } from "../eval/verdict/obligation.ts";
import { tuning } from "../runtime/index.ts";
import {
  type Attempt,
  boundedIn,
  depthOf,
  explicitIn,
  failuresIn,
  hasResult,
  isBounded,
  isInexact,
  isShortest,
  lengthOf,
  ownVerdict,
  ranked,
  refusalIn,
  violationsIn,
} from "./attempt.ts";
import { isRefuted } from "./failures.ts";
import { failedChecks } from "./further-errors.ts";
import { completed } from "./join-attempts.ts";
import type { Standing } from "./policy.ts";
import { hasViolation, isEndedBySpec } from "./rank.ts";
import { isAuxiliary, onlyFindsViolations, strategies } from "./strategies.ts";

/** The user's options that determine how long a run lasts. */
export interface Goal {
  /** The bound: all behaviours of up to this many steps must be covered. */
  readonly length: number;
  /**
   * The kind of answer that the user wants:
   * - "all": no length was given, so a complete answer is worth waiting for.
   * - "length": only behaviours up to the given length matter.
   * - "beyond": a length was given, but longer behaviours count too.
   */
  readonly asksFor: "all" | "length" | "beyond";
  readonly hasTimeLimit: boolean;
  readonly maxErrors: number;
  /** A work budget in place of a time limit, and the most that a shorter trace is then worth. */
  readonly workSeconds?: number;
  readonly shortening?: number;
  /** False: the forecast of the explicit search does not keep the run going. */
  readonly waitsForSearch?: boolean;
  /** The user has listed the engines, so an auxiliary one is waited for like any other. */
  readonly hasListedEngines?: boolean;
  /** The obligations of the model. Without them, each strategy's answer counts on its own. */
  readonly obligations?: readonly Obligation[];
}

export const settled: Standing = { awaits: "nothing", endsAt: 0 };

/** Returns the end of a wait from the second `since`, which is `factor` times as long as the run up to then. */
export const graceAfter = (since: number, { min, max, factor }: Record<"min" | "max" | "factor", number>): number =>
  since + Math.min(max, Math.max(min, factor * since));

/** A run that keeps going is about its open checks. Once they are settled, it waits a short while for shorter traces. */
export function standingOf(attempts: readonly Attempt[], goal: Goal): Standing {
  const failures = failuresIn(attempts);
  const failed = failedChecks(failures);
  const obligations = goal.obligations?.filter(({ kind, name }) => kind !== "assumption" && !failed.includes(name));
  const isAnswered = failures.length > 0 && obligations?.length === 0;
  const standing = isAnswered ? settled : standingOfOpen(completed(attempts, obligations), { ...goal, obligations });
  const shortest = failedChecks(failures.filter(({ details }) => details.isShortest));
  if (standing !== settled || shortest.length === failed.length) return standing;
  const endsAt = graceAfter(Math.max(...attempts.map(({ failedAt }) => failedAt)), tuning.policy.grace.short);
  return { awaits: "a shorter trace", endsAt, useless: attempts.filter(cannotShorten).map(({ engine }) => engine) };
}

const isWorthWaiting = (attempt: Attempt): boolean => !isAuxiliary(attempt) || attempt.outlook.until !== undefined;

const cannotShorten = (attempt: Attempt): boolean => attempt.covers === "everything" || isAuxiliary(attempt);

/** A run ends on a complete answer or a shortest counterexample, or when its strategies have ended. */
function standingOfOpen(attempts: readonly Attempt[], goal: Goal): Standing {
  const isAwaited = (a: Attempt): boolean => isWorthWaiting(a) || goal.hasListedEngines === true || isMinimizing(a);
  if (!attempts.some((a) => a.isRunning && isAwaited(a)) || refusalIn(attempts) !== undefined) return settled;
  if (violationsIn(attempts).length > 0) return afterViolation(attempts, goal);
  if (isSettled(attempts, goal)) return settled;
  const complete = awaitsPostcondition(attempts, goal, true) ? [] : ranked(attempts, "complete");
  if (complete.length === 0) return withoutViolation(attempts, goal);
  // a VIEW may hide an error from the explicit search, so the bounded search, which sees past it, gets a short turn
  if (!complete.every(isInexact) || boundedIn(attempts)?.isRunning !== true) return settled;
  const endsAt = graceAfter(complete[0].seconds, tuning.policy.grace.view);
  return { awaits: "errors that the VIEW hides", endsAt, favoured: boundedNames(attempts) };
}

const boundedNames = (attempts: readonly Attempt[]): readonly string[] =>
  attempts.filter(({ covers }) => covers === "behaviours").map(({ engine }) => engine);

/** Whether more work cannot improve the answer of a run without a counterexample. */
function isSettled(attempts: readonly Attempt[], goal: Goal): boolean {
  // a success that was reported as a partial result must not outlive its refutation by the cross-check
  if (attempts.some(isRefuted) && attempts.some(hasResult)) return true;
  if (attempts.some((a) => isEndedBySpec(ownVerdict(a)) || overflowsWithinBound(a, goal))) return true;
  // with an error beyond the bound, no engine can say more than that the bound holds
  if (attempts.some((a) => a.beyond !== undefined) && attempts.some((a) => isBounded(a) && !isInexact(a))) return true;
  // all states are checked; the open property is not about single states, so random walks cannot decide it
  return (
    attempts.some(hasSeenAll) && !attempts.some((a) => a.isRunning && !onlyFindsViolations(a) && isWorthWaiting(a))
  );
}

/** An undecided run covers the bound first. Then it uses its time limit, or waits a while for a complete answer. */
function withoutViolation(attempts: readonly Attempt[], goal: Goal): Standing {
  const { short, long } = tuning.policy.grace;
  const hasAnswer = attempts.some(isBounded) && !awaitsPostcondition(attempts, goal, false);
  const awaits = hasAnswer ? "a complete answer" : "an answer";
  // once the bound is covered, the bounded search could only repeat that answer
  const useless = attempts.some((a) => isBounded(a) && !isInexact(a)) ? boundedNames(attempts) : [];
  if (goal.workSeconds !== undefined) return { awaits, useless, endsAt: goal.workSeconds };
  const searches = attempts.filter((a) => !onlyFindsViolations(a));
  const finished = searches.filter((a) => !a.isRunning && isBounded(a));
  // more time cannot complete a search that has ended as a sample
  if (goal.hasTimeLimit && !finished.some(isInexact)) return { awaits, useless };
  const bounded = boundedIn(attempts);
  const covering = bounded === undefined ? (finished.length > 0 ? finished : searches) : [bounded];
  if (covering.length === 0 || covering.some(({ isRunning }) => isRunning)) return { awaits, useless };
  const limits = !hasAnswer ? { ...long, min: long.max } : goal.asksFor === "length" ? short : long;
  const grace = graceAfter(Math.max(...covering.map(({ seconds }) => seconds)), limits);
  const isAwaited = ({ isRunning, covers }: Attempt): boolean =>
    isRunning && goal.asksFor === "all" && (goal.waitsForSearch !== false || covers !== "states");
  const endsAt = Math.max(grace, ...attempts.filter(isAwaited).map(patienceWith));
  return { awaits, useless, endsAt };
}

/** Returns the second up to which a strategy's outlook asks the run to wait. */
function patienceWith({ outlook: { until = 0, renewsWait }, outlookAt }: Attempt): number {
  const { search, renewal } = tuning.policy.patience;
  return Math.max(until, renewsWait === true ? Math.min(search, renewal * outlookAt) : 0);
}

/** A run with a counterexample waits a short while for a shorter one, or for as many as the user wants. */
function afterViolation(attempts: readonly Attempt[], goal: Goal): Standing {
  const { short } = tuning.policy.grace;
  const violations = violationsIn(attempts);
  const isBoundOpen = depthOf(attempts) < goal.length;
  const wantsMore = attempts.some((a) => a.isRunning && findsMoreErrors(a, goal));
  if (!wantsMore && isShortest(violations[0], attempts)) return settled;
  const isBoundRequested = goal.asksFor !== "all" && isBoundOpen && attempts.some((a) => a.isThorough && a.isRunning);
  const isFull = wantsMore || isBoundRequested || violations.some(isMinimizing);
  const foundAt = Math.min(...violations.map(({ seconds }) => seconds));
  const max = Math.min(short.max, goal.shortening ?? Infinity);
  const endsAt = graceAfter(foundAt, { ...short, min: isFull ? max : short.min, max });
  const useless = attempts.filter((a) => a !== violations[0] && cannotShorten(a)).map(({ engine }) => engine);
  // a trace is minimized first; then the bounded search may show that it is a shortest one
  const minimizing = violations.filter(isMinimizing).map(({ engine }) => engine);
  const favoured =
    minimizing.length === 0 && lengthOf(violations[0]) <= goal.length ? boundedNames(attempts) : minimizing;
  return { awaits: "a shorter trace", useless, favoured, ...(!(wantsMore && isBoundOpen) && { endsAt }) };
}

/** Whether a strategy has yet to finish minimizing its first counterexample. */
const isMinimizing = (attempt: Attempt): boolean =>
  attempt.isRunning && attempt.isRestarted !== true && hasViolation(attempt.answer);

/** Whether several counterexamples are wanted, and this strategy is the one to find them. */
export const findsMoreErrors = (attempt: Pick<Attempt, "engine">, { maxErrors }: Pick<Goal, "maxErrors">): boolean =>
  maxErrors > 1 && strategies[attempt.engine].honours.includes("maxErrors") && !onlyFindsViolations(attempt);

/** Whether the explicit search, which alone can decide a POSTCONDITION, is still at work on one. Its depth-first turn
 *  counts only if the other obligations are proved. */
function awaitsPostcondition(attempts: readonly Attempt[], { obligations = [] }: Goal, isProved: boolean): boolean {
  const search = explicitIn(attempts);
  if (search?.isRunning !== true || !obligations.some(({ kind }) => kind === "postcondition")) return false;
  return !(isProved && search.proved.some(({ isDepthFirst }) => isDepthFirst));
}

/** Whether a behaviour within the bound overflows the call stack of the explicit search. No engine can cover the bound
 *  then, since the symbolic ones follow fewer calls, and each further overflow would take seconds. */
export function overflowsWithinBound({ covers, answer }: Pick<Attempt, "covers" | "answer">, goal: Goal): boolean {
  const unknown = covers === "states" ? unknownIn(answer) : undefined;
  return unknown?.cause === "recursion" && unknown.depth + 1 < goal.length;
}

/** Whether the engine found no error in any reachable state, but cannot decide some other property. */
export const hasSeenAll = ({ answer }: Attempt): boolean => unknownIn(answer)?.otherwise === "no error";
