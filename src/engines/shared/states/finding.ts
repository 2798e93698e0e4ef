import type { Span } from "../../../base/span.ts";
import type { Diagnostic } from "../../../core/diagnostic/diagnostic.ts";
import type { Wrong } from "../../../core/ir/wrong.ts";

/** What is wrong with a state or step that a search has come by. Plain data, so that it can be told to another thread;
 *  the trace is made by running the spec again. */
export interface Finding {
  /** The last state that was expanded, or that the step began in: its position; -1 while initial states are computed. */
  readonly parent: number;
  readonly claim: Claim | Apart;
}

/** Something tells values apart that SYMMETRY exchanges, so that the search says nothing. */
export interface Apart {
  readonly kind: "asymmetry";
  readonly construct: string;
  readonly span: Span;
}

/** Checks by their number in the Problem; or VIEW has no value. */
export type Claim = (Wrong<number> & MaybeLimit) | { readonly kind: "view" } | Abandoned;

/** An evaluation error may only be a limit of the explicit evaluator, such as a set that is too large. */
interface MaybeLimit {
  readonly isLimit?: true;
}

/** Whether a claim is an error of the spec, for any engine. */
export const isErrorOfSpec = (claim: Claim): boolean => claim.kind !== "abandoned" && !("isLimit" in claim);

/** An evaluation was abandoned at a limit. That is slow and gives no trace, so it is not repeated. */
export interface Abandoned {
  readonly kind: "abandoned";
  readonly diagnostic: Diagnostic;
  /** It was in a check of a successor, and not in Init or Next. */
  readonly isInCheck: boolean;
}
