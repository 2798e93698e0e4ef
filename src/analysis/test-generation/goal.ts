import type { Span } from "../../base/span.ts";
import type { Expr, Problem } from "../../core/ir/ir.ts";
import type { ActionLabel, Trace } from "../../core/trace/index.ts";
import type { DisabledAction } from "../explain/index.ts";
import type { Passage } from "./outcome-probes.ts";

/** A problem with Init and Next. */
export type WithNext = Problem & { readonly init: Expr; readonly next: Expr };

/** The coverage criterion: every action, every pair of consecutive actions, or every branch of an action. "all" stands
 *  for actions, branches, premises and the outcomes of expressions. */
export type CoverGoal = "actions" | "pairs" | "branches" | "all";

/** A coverage goal. */
export interface Goal {
  /** A pair is an action with `after`. A premise has the name of its property, and a witness its own. */
  readonly kind?: "action" | "branch" | "premise" | "witness";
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
  /** For each step, the names of the definitions from Next to its innermost action, and that action. */
  readonly paths: readonly { readonly names: readonly string[]; readonly action: ActionLabel }[];
  /** With the criterion "all": for each state, the path through Init or Next that has led to it. */
  readonly routes?: readonly (readonly Passage[])[];
}

/** A goal that the search did not cover. */
export interface Missing extends Goal {
  /** Why the action is disabled, in the state that satisfies most of its guard; null if that is not known. */
  readonly why: DisabledAction | null;
}
