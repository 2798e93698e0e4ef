import type { GoalResult } from "../../analysis/goals/goal.ts";
import type { Span } from "../../base/span.ts";

/** A premise or an action, and whether the behaviours reach it. */
export type ListedGoal = GoalResult & {
  readonly kind: "premise" | "action";
  /** The name of the action, or of the property that has the premise. */
  readonly name: string;
  /** The source text of a premise, on one line. */
  readonly text?: string;
  readonly span: Span;
};
