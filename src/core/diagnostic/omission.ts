import type { Span } from "../../base/span.ts";

/**
 * Something that Talus left out on its own, and that may hide an error. A limit that the user set, or its documented
 * default, is not an omission but the scope of a claim: a length, a CONSTRAINT, a trusted VIEW, the size in `Gen(n)`, a number
 * of random runs. It is plain data, which crosses threads and job files.
 */
export interface Omission {
  readonly reason: OmissionReason;
  /** A clause for the user: "only sequences of up to 4 elements were tried". */
  readonly detail: string;
  readonly span?: Span;
  /** The checks that were left out, by name; the others are unaffected. Absent: it may affect every check. */
  readonly checks?: readonly string[];
  /** The run claims nothing beyond this depth, not even for the behaviours that it kept. */
  readonly depth?: number;
  /** The limit of the run that caused it, if any. */
  readonly limit?: "timeout" | "memory" | "interrupted";
}

/**
 * - "values": a choice ranged over only some values of its set.
 * - "undefined": the behaviours with an undefined value were skipped.
 * - "states": a VIEW that cannot be completed may hide states.
 * - "unsupported": an expression has no encoding.
 * - "formula": no engine supports a temporal formula.
 * - "undecided": a query or a proof has no answer.
 * - "unconfirmed": the solver has a counterexample that the explicit evaluator cannot confirm.
 * - "unchecked": the engine does not run a check.
 * - "vacuous": the constraints cut off every fair behaviour.
 * - "translation": Quint's simulator may have behaviours that the translation of the spec lacks.
 */
export type OmissionReason =
  | "values"
  | "undefined"
  | "states"
  | "unsupported"
  | "formula"
  | "undecided"
  | "unconfirmed"
  | "unchecked"
  | "vacuous"
  | "translation";
