// The events that a strategy emits, wherever it runs: in this thread, in a worker or on a cluster.
import type { Evidence } from "../../semantics/verdict/evidence.ts";
import type { StepProgress } from "../../semantics/verdict/report.ts";
import type { Details } from "../answer/index.ts";

export type Result = Evidence<Details>;

/** A strategy's view of its prospects. `portfolio/policy.ts` says what it earns. */
export interface Outlook {
  readonly trend: "stalled" | "open" | "promising" | "finishing" | "concluding";
  /** The second of the schedule up to which the trend counts as "open"; default 0. */
  readonly openUntil?: number;
  /** The second of the schedule up to which an undecided run should wait for it; default 0. */
  readonly until?: number;
  /** An undecided run should last `tuning.policy.patience.renewal` times as long as it has up to this report. */
  readonly renewsWait?: true;
  /** It guesses integers from wide ranges, so it is unlikely to find an error that needs exact data. */
  readonly guessesIntegers?: true | undefined;
  /** Its states have so many successors that it is unlikely to finish more than a few steps. */
  readonly isTooWide?: true | undefined;
  /** The work seconds that it is forecast to need until its end; Infinity if it has no forecast. */
  readonly secondsLeft?: number;
  /** The threads that it can keep busy, if that number changes as it runs. */
  readonly threads?: number;
}

/** Why a strategy has no result. `error` is the exception, if it threw one. */
export interface Failure {
  readonly failure: "memory" | "nesting" | "bug";
  readonly message: string;
  readonly error?: Error;
}

/** An event after which the strategy emits no other. */
export type LastEvent = { readonly kind: "answer"; readonly answer: Result } | ({ readonly kind: "failure" } & Failure);

/** An event of a strategy. "bound" carries a partial result. */
export type StrategyEvent =
  | { readonly kind: "progress"; readonly progress: StepProgress }
  | { readonly kind: "note"; readonly text: string }
  | { readonly kind: "veto"; readonly isErrorReachable: boolean }
  | { readonly kind: "outlook"; readonly outlook: Outlook }
  | { readonly kind: "bound"; readonly answer: Result }
  | LastEvent;
