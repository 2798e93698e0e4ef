// Descriptions of the solver queries of bounded model checking. The profile groups solver time by them, and messages
// name an undecided query by its `about`.
import type { Span } from "../../base/span.ts";
import type { Wrong } from "../../core/ir/wrong.ts";

/** The topic of a solver query, and the part of the spec that it concerns, if any. */
export interface Subject {
  readonly about: string;
  readonly span: Span | null;
}

/** Returns the description of the query that looks for this error. */
export function subjectOf(claim: Wrong): Subject {
  switch (claim.kind) {
    case "deadlock":
      return { about: "deadlock", span: null };
    case "violated":
      return { about: claim.check.name, span: claim.check.span };
    case "evaluation-error":
      return claim.check === null
        ? { about: "errors in evaluating Init or Next", span: null }
        : { about: `errors in evaluating ${claim.check.name}`, span: claim.check.span };
  }
}

/** Describes the query for an evaluation error at one location in Next. */
export const errorAt = (span: Span): Subject => ({ about: "an error in evaluating this expression", span });

// The queries that do not belong to one location in the spec.
export const counterexample: Subject = { about: "a counterexample", span: null };
export const repetition: Subject = { about: "lasso-shaped counterexamples", span: null };
export const emptyChecks: Subject = { about: "whether the check is vacuous", span: null };
export const exchanges: Subject = { about: "whether the values are symmetric", span: null };
export const possibility: Subject = { about: "_POSSIBLE", span: null };
export const goal: Subject = { about: "whether premises and actions are reached", span: null };
export const enabledAction: Subject = { about: "whether an action is enabled", span: null };
