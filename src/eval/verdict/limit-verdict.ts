import type { Diagnostic } from "../../core/diagnostic/diagnostic.ts";
import type { Unknown, Verdict } from "./verdict.ts";

/** The limits that callers tell apart, by the code of their diagnostic. */
const refinements = new Map<string, Pick<Unknown, "reason" | "cause">>([
  ["E518", { reason: "incomplete", cause: "recursion" }],
  ["E542", { reason: "timeout" }],
  ["E543", { reason: "interrupted" }],
]);

/**
 * Returns `unknown` if an evaluation failed because of a limit of Talus, and null if the spec has an error. `depth` is
 * the number of steps that were searched completely, and `about` is prepended to the message.
 */
export function limitVerdict(diagnostic: Diagnostic, depth: number, about = ""): Unknown | null {
  if (diagnostic.limit !== true) return null;
  const { code, message, span } = diagnostic;
  const why = refinements.get(code) ?? { reason: "incomplete" };
  return { kind: "unknown", depth: Math.max(-1, depth), ...why, detail: `${about}${message}`, span };
}

/**
 * Returns the verdict for a failed evaluation without a trace: `unknown` for a limit of Talus, as in `limitVerdict`,
 * and otherwise an error of the spec.
 */
export function limitOrError(
  diagnostic: Diagnostic,
  depth: number,
  about = "",
): Extract<Verdict, { kind: "unknown" | "error" }> {
  return limitVerdict(diagnostic, depth, about) ?? { kind: "error", diagnostics: [diagnostic] };
}
