import type { Span } from "../../base/span.ts";
import type { Verdict } from "../../semantics/verdict/verdict.ts";

/** Identifies an error apart from its trace: a violated check, the location of an evaluation error or assertion, or
 *  deadlock. */
export type Cause = string;

/** Returns the cause of a violation of the named check or, given its location, of an evaluation error. */
export const causeAt = (at: string | Span): Cause =>
  typeof at === "string" ? `violated ${at}` : `at ${at.start} ${at.end} ${at.file}`;

/** Returns the cause of a counterexample; for other verdicts, their kind. */
export function causeOf(verdict: Verdict): Cause {
  if (verdict.kind === "violated") return causeAt(verdict.property);
  return "diagnostic" in verdict ? causeAt(verdict.diagnostic.span) : verdict.kind;
}
