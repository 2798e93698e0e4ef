import type { Goal, GoalTable } from "../../../analysis/goals/index.ts";
import type { Checked } from "../../answer/index.ts";
import type { Problem } from "../../../core/ir/ir.ts";

/** A finished run. */
export interface GoalSubject {
  readonly answer: Checked;
  readonly problem: Problem;
  /** It has checked all behaviours of up to so many steps; `Infinity` if it is complete. */
  readonly depth: number;
  /** Every goal is wanted with its depth, and not only those that could cause a warning. */
  readonly listsAll: boolean;
}

/** The goals of one kind, and the meaning of their results for an answer. */
export interface GoalReport {
  readonly goals: readonly Goal[];
  readonly addTo: (answer: Checked, table: GoalTable) => Checked;
}
