import type { Span } from "../../base/span.ts";
import type { Trace } from "../../core/trace/index.ts";
import type { DisabledAction } from "../explain/index.ts";

/** The coverage criterion: every action, every pair of consecutive actions, or every branch of an action. */
export type CoverGoal = "actions" | "pairs" | "branches";

/** A coverage goal. */
export interface Goal {
  /** The name of the action, of the second action of a pair, or of the action that contains the branch. */
  readonly name: string;
  /** The first action of a pair. */
  readonly after: string | null;
  /** The location of the action or branch. */
  readonly span: Span;
}

/** A behaviour with the goals that it covers. */
export interface TestBehaviour {
  readonly trace: Trace;
  readonly covers: readonly Goal[];
}

/** A goal that the search did not cover. */
export interface Missing extends Goal {
  /** Why the action is disabled, in the state that satisfies most of its guard; null if that is not known. */
  readonly why: DisabledAction | null;
}
