// The termination condition of a run, given the evidence of its strategies. docs/internals/portfolio.md has the waits.
import { unknownIn } from "../eval/verdict/conclude.ts";
import type { Obligation } from "../eval/verdict/obligation.ts";
import { tuning } from "../runtime/index.ts";
import { type Attempt, hasResult, hasSeenAll, isBounded, isInexact, isRefuted, ownVerdict } from "./attempt.ts";
import { knowsOfError } from "./failures.ts";
import { failedChecks } from "./further-errors.ts";
import { completed, depthOf, failuresIn, isShortest, ranked, refusalIn, violationsIn } from "./join-attempts.ts";
import { asksForAll, boundOf, defaultLength, type Options } from "../task/options.ts";
import { hasViolation, isEndedBySpec, lengthOf } from "./rank.ts";

export interface Standing {
  /** The termination condition, as the status line shows it. */
  readonly awaits: string;
  /** The second at which it stops waiting; Infinity if only its strategies or its limits end it. */
  readonly endsAt: number;
  /** The strategies that it is waiting for, and those that can no longer improve its answer. */
  readonly isFavoured?: (attempt: Attempt) => boolean;
  readonly isUseless?: (attempt: Attempt) => boolean;
}

/** The question of a run of `check`, a mutant or a lemma test. */
export interface Goal {
  readonly options: Options;
  /** The obligations of the model. Without them, each strategy's answer counts on its own. */
  readonly obligations?: readonly Obligation[] | undefined;
  /** A work budget in place of a time limit, the most that a shorter trace is then worth, and a depth that suffices. */
  readonly workSeconds?: number;
  readonly shortening?: number;
  readonly depth?: number | undefined;
}

export const settled: Standing = { awaits: "nothing", endsAt: 0 };

/** Returns the end of a wait from the second `since`, which is `factor` times as long as the run up to then. */
const graceAfter = (since: number, { min, max, factor }: Record<"min" | "max" | "factor", number>): number =>
  since + Math.min(max, Math.max(min, factor * since));

const secondsOf = (attempts: readonly Attempt[]): readonly number[] => attempts.map(({ seconds }) => seconds);
const isBoundedSearch = ({ covers }: Attempt): boolean => covers === "behaviours";
const isWorthWaiting = (a: Attempt): boolean => a.isAuxiliary !== true || a.outlook.until !== undefined;
const cannotShorten = (a: Attempt): boolean => a.covers === undefined || a.isAuxiliary === true;
const isMinimizing = (a: Attempt): boolean => a.isRunning && a.restartedFor === undefined && hasViolation(a.answer);

/** A run that keeps going is about its open checks. Once they are settled, it waits a short while for shorter traces. */
export function standingOf(attempts: readonly Attempt[], goal: Goal): Standing {
  const failures = failuresIn(attempts);
  const failed = failedChecks(failures);
  const obligations = goal.obligations?.filter(({ kind, name }) => kind !== "assumption" && !failed.includes(name));
  const isAnswered = (failed.length > 0 && obligations?.length === 0) || depthOf(attempts) >= (goal.depth ?? Infinity);
  const standing = isAnswered ? settled : standingOfOpen(completed(attempts, obligations), { ...goal, obligations });
  const shortest = failedChecks(failures.filter(({ details }) => details.isShortest));
  if (standing !== settled || shortest.length === failed.length) return standing;
  const endsAt = graceAfter(Math.max(...attempts.map(({ failedAt }) => failedAt)), tuning.policy.grace.short);
  return { awaits: "a shorter trace", endsAt, isUseless: cannotShorten };
}

/** A run ends on a complete answer or a shortest counterexample, or when its strategies have ended. */
function standingOfOpen(attempts: readonly Attempt[], goal: Goal): Standing {
  const isAwaited = (a: Attempt): boolean => isWorthWaiting(a) || goal.options.engines !== undefined || isMinimizing(a);
  if (!attempts.some((a) => a.isRunning && isAwaited(a)) || refusalIn(attempts) !== undefined) return settled;
  if (violationsIn(attempts).length > 0) return afterViolation(attempts, goal);
  if (isSettled(attempts, goal.options)) return settled;
  // Only the explicit search can decide a POSTCONDITION. Its depth-first turn counts only if all else is proved.
  const hasPostcondition = goal.obligations?.some(({ kind }) => kind === "postcondition");
  const deciding = attempts.find((a) => hasPostcondition && a.covers === "states" && a.isRunning);
  const mustWait = deciding !== undefined && !deciding.proved.some(({ isDepthFirst }) => isDepthFirst);
  const complete = mustWait ? [] : ranked(attempts, "complete");
  if (complete.length === 0) return withoutViolation(attempts, goal, !deciding && attempts.some(isBounded));
  // a VIEW may hide an error from the explicit search, so the bounded search, which sees past it, gets a short turn
  if (!complete.every(isInexact) || attempts.find(isBoundedSearch)?.isRunning !== true) return settled;
  const endsAt = graceAfter(complete[0].seconds, tuning.policy.grace.view);
  return { awaits: "errors that the VIEW hides", endsAt, isFavoured: isBoundedSearch };
}

/** Whether more work cannot improve the answer of a run without a counterexample. */
function isSettled(attempts: readonly Attempt[], options: Options): boolean {
  // a success that was reported as a partial result must not outlive its refutation by the cross-check
  if (attempts.some(isRefuted) && attempts.some(hasResult)) return true;
  if (attempts.some((a) => isEndedBySpec(ownVerdict(a)))) return true;
  if (attempts.some(({ covers, answer }) => covers === "states" && overflowsWithinBound(answer, options))) return true;
  // with an error beyond the bound, no engine can say more than that the bound holds
  if (attempts.some((a) => a.beyond !== undefined) && attempts.some((a) => isBounded(a) && !isInexact(a))) return true;
  // all states are checked; the open property is not about single states, so random walks cannot decide it
  return attempts.some(hasSeenAll) && !attempts.some((a) => a.isRunning && a.covers !== "samples" && isWorthWaiting(a));
}

/** Whether the explicit search has overflowed its stack within the bound. The symbolic engines follow fewer calls. */
export function overflowsWithinBound(answer: Attempt["answer"], { length = defaultLength }: Options): boolean {
  const limit = unknownIn(answer);
  return limit?.cause === "recursion" && limit.depth + 1 < length;
}

/** An undecided run covers the bound first. Then it uses its time limit, or waits a while for a complete answer. */
function withoutViolation(attempts: readonly Attempt[], { options, workSeconds }: Goal, hasAnswer: boolean): Standing {
  const { grace, patience } = tuning.policy;
  // once the bound is covered, the bounded search could only repeat that answer
  const isUseless = (a: Attempt): boolean => isBoundedSearch(a) && attempts.some((b) => isBounded(b) && !isInexact(b));
  const awaits = hasAnswer ? "a complete answer" : "an answer";
  const standing = { awaits, isUseless, endsAt: workSeconds ?? Infinity };
  const searches = attempts.filter(({ covers }) => covers !== "samples");
  const finished = searches.filter((a) => !a.isRunning && isBounded(a));
  // more time cannot complete a search that has ended as a sample
  if (workSeconds !== undefined || (options.timeoutSeconds !== undefined && !finished.some(isInexact))) return standing;
  const covering = [attempts.filter(isBoundedSearch), finished, searches].find((some) => some.length > 0);
  if (covering === undefined || covering.some(({ isRunning }) => isRunning)) return standing;
  const { short, long } = grace;
  const limits = !hasAnswer ? { ...long, min: long.max } : boundOf(options) === undefined ? long : short;
  const asked = attempts
    .filter((a) => a.isRunning && asksForAll(options) && (options.waitsForSearch !== false || a.covers !== "states"))
    .flatMap(({ outlook: { until = 0, renewsWait }, outlookAt }) => [
      until,
      renewsWait ? Math.min(patience.search, patience.renewal * outlookAt) : 0,
    ]);
  return { ...standing, endsAt: Math.max(graceAfter(Math.max(...secondsOf(covering)), limits), ...asked) };
}

/** A run with a counterexample waits a short while for a shorter one, or for as many as the user wants. */
function afterViolation(attempts: readonly Attempt[], { options, shortening = Infinity }: Goal): Standing {
  const { short } = tuning.policy.grace;
  const { length = defaultLength, maxErrors = 1 } = options;
  const violations = violationsIn(attempts);
  const wantsMore = maxErrors > 1 && attempts.some((a) => a.isRunning && isBoundedSearch(a));
  if (!wantsMore && isShortest(violations[0], attempts)) return settled;
  const isBoundOpen = depthOf(attempts) < length;
  const isBoundRequested = !asksForAll(options) && isBoundOpen && attempts.some((a) => a.isThorough && a.isRunning);
  const minimizing = violations.filter(isMinimizing).map(({ engine }) => engine);
  const max = Math.min(short.max, shortening);
  const min = wantsMore || isBoundRequested || minimizing.length > 0 ? max : short.min;
  const grace = graceAfter(Math.min(...secondsOf(violations)), { ...short, min, max });
  // a trace is minimized first; then the bounded search may show that it is a shortest one
  const isFavoured = (a: Attempt): boolean =>
    minimizing.length > 0 ? minimizing.includes(a.engine) : isBoundedSearch(a) && lengthOf(violations[0]) <= length;
  const isUseless = (a: Attempt): boolean => a.engine !== violations[0].engine && cannotShorten(a);
  return { awaits: "a shorter trace", endsAt: wantsMore && isBoundOpen ? Infinity : grace, isFavoured, isUseless };
}

/** A run of the provers, of which the first is the main one, ends on an error or a proof. For a proof that is not
 *  `isFinal`, it waits a while for one from a smaller model. A complete search does not count: it has no invariant. */
export function standingOfProof(attempts: readonly Attempt[], isFinal: (attempt: Attempt) => boolean): Standing {
  const { long, generalizing } = tuning.policy.grace;
  if (attempts[0].failure !== undefined || attempts.some(isRefuted)) return settled;
  const running = attempts.filter(({ isRunning }) => isRunning);
  const decided = attempts.filter(
    (a) => !a.isRunning && !["unknown", "holds", undefined].includes(ownVerdict(a)?.kind),
  );
  if (decided.some(isFinal) || (decided.length > 0 && !running.some(({ generalizes }) => generalizes))) return settled;
  const endsAt = graceAfter(Math.min(...secondsOf(decided)), generalizing);
  if (decided.length > 0) return { awaits: "a more general proof", endsAt, isUseless: (a) => !a.generalizes };
  const lacksDomains = attempts.some((a) => !a.isRunning && a.domains === "infers");
  const isUseless = (a: Attempt): boolean =>
    (lacksDomains && a.domains === "needs") || (a.covers === "samples" && !knowsOfError(attempts));
  // Houdini alone has a limit, since Z3 may never end on nonlinear arithmetic
  const isHoudiniLast = running.every((a) => a !== attempts[0] && a.candidates === "stated");
  const limit = isHoudiniLast ? long.max : Infinity;
  return { awaits: "an answer", endsAt: Math.max(...secondsOf(attempts)) + limit, isUseless };
}
