// When a portfolio ends, given the evidence of its strategies. All times are seconds of the schedule, which count work
// and not wall time. `check-termination.ts` and `proof-termination.ts` have the rules, and docs/internals/portfolio.md
// lists the waits.
import type { Attempt } from "./attempt.ts";

/** The termination condition of a run. It is derived again after each event. */
export interface Termination {
  /** The result that the run is waiting for, as the status line shows it. */
  readonly awaits: string;
  /** The second at which it stops waiting; Infinity if only its strategies or its limits end it. */
  readonly endsAt: number;
  /** Selects the strategies that it is waiting for, which get a larger share of the threads. */
  readonly isFavoured?: (attempt: Attempt) => boolean;
  /** Selects the strategies that can no longer improve its answer, which are cancelled. */
  readonly isUseless?: (attempt: Attempt) => boolean;
}

/** The run ends now. */
export const settled: Termination = { awaits: "nothing", endsAt: 0 };

/** A wait for a better result. It is `factor` times as long as the run before it, and from `min` to `max` seconds. */
export interface GracePeriod {
  readonly factor: number;
  readonly min: number;
  readonly max: number;
}

/** Returns the end of a grace period that begins at the second `start`. */
export function graceAfter(start: number, { factor, min, max }: GracePeriod): number {
  return start + Math.min(max, Math.max(min, factor * start));
}

/** Returns the second of the earliest result of these attempts. */
export const firstResultAt = (attempts: readonly Attempt[]): number =>
  Math.min(...attempts.map(({ seconds }) => seconds));

/** Returns the second of the latest result of these attempts. */
export const lastResultAt = (attempts: readonly Attempt[]): number =>
  Math.max(...attempts.map(({ seconds }) => seconds));
