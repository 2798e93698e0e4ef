import type { Span } from "../../base/span.ts";
import type { Trace } from "../../core/trace/index.ts";
import type { DisabledAction } from "../explain/index.ts";

/** What behaviours are to cover: each action, each action right after each other one, or each branch of an action. */
export type CoverGoal = "actions" | "pairs" | "branches";

/** One thing to cover. */
export interface Goal {
  /** Of the action, of the second one of a pair, or of the action that the branch is part of. */
  readonly name: string;
  /** The first action of a pair. */
  readonly after: string | null;
  /** Of the action, or of the branch. */
  readonly span: Span;
}

/** A behaviour with the goals that it covers. */
export interface TestBehaviour {
  readonly trace: Trace;
  readonly covers: readonly Goal[];
}

/** A goal that no behaviour covers, as far as was searched. */
export interface Missing extends Goal {
  /** What keeps the action from being taken, in the state where it comes nearest; null where that is not known. */
  readonly why: DisabledAction | null;
}
