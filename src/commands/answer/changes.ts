import type { DisabledAction } from "../../analysis/explain/index.ts";
import type { Obligation } from "../../semantics/verdict/obligation.ts";

/** The differences between a run and the earlier runs that its hints record. They have no part in the verdict. */
export interface Changes {
  /** The checks that this run has decided, with another result than before. */
  readonly checks: readonly {
    readonly before: "violated" | "holds" | "proved";
    /** The restrictions of that result, such as "CONSTRAINT Bound". */
    readonly beforeWithin: readonly string[];
    readonly now: Obligation;
  }[];
  readonly blocked: readonly BlockedTrace[];
  /** The goals that were reached, and that a proof or a complete search now shows to be unreachable. */
  readonly lost: readonly GoalName[];
}

/** The first step of an earlier counterexample that the model no longer allows. */
export interface BlockedTrace {
  /** The check that it violated; null for an error of Init or Next. */
  readonly check: string | null;
  /** Counted from 1; 0 stands for the initial state. */
  readonly step: number;
  readonly action: string;
  /** The cause, if it is known: a false guard, or the name of a constraint. */
  readonly guard?: DisabledAction;
  readonly constraint?: string;
}

/** Identifies a goal across edits. A premise has the name of its property, and its own source text. */
export interface GoalName {
  readonly kind: "action" | "premise" | "witness";
  readonly name: string;
  readonly text?: string | undefined;
}
