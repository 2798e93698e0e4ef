import type { GoalName } from "../answer/changes.ts";
import type { CircuitSample, HintPath } from "../../core/trace/hint-path.ts";

/** Keeps the hints of `check` and `simulate` between runs, as text. An exception of either function becomes a warning. */
export interface HintStore {
  /** Names the store in warnings. */
  readonly name: string;
  /** Returns null if nothing is stored yet. */
  readonly read: () => string | null;
  readonly write: (text: string) => void;
}

/** The record of earlier runs. None of it is trusted. */
export interface Hints {
  /** The root module that the results are about. The paths may be of use to any. */
  readonly module: string;
  /** The latest first. */
  readonly traces: readonly HintTrace[];
  /** The paths of guided search, the rarest first. */
  readonly paths: readonly HintPath[];
  /** The last known result of each check. */
  readonly checks: readonly CheckResult[];
  readonly reached: readonly GoalName[];
  /** The engine whose complete answer has ended the last run without an error. */
  readonly winner?: string | undefined;
  /** From the last run that has built a circuit. */
  readonly sample?: CircuitSample | undefined;
}

export interface HintTrace {
  readonly kind: "counterexample" | "lasso" | "witness";
  /** The check or the witness; null for an error of Init or Next. */
  readonly name: string | null;
  /** It is the latest counterexample of its check, and no run has reported that it is blocked. */
  readonly isOpen: boolean;
  readonly path: HintPath;
  /** The action of each step, as a trace prints it: `Send(n1)`. */
  readonly labels: readonly string[];
  /** A hash of these variables after each step, by which an edited spec recognizes the old states. */
  readonly states?: { readonly variables: readonly string[]; readonly hashes: readonly number[] };
}

export interface CheckResult {
  readonly kind: string;
  readonly name: string;
  readonly status: "violated" | "holds" | "proved";
  /** The restrictions of a success, such as "CONSTRAINT Bound". */
  readonly within?: readonly string[];
}
