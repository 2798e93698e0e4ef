import type { Diagnostic } from "../../core/diagnostic/diagnostic.ts";
import type { Verdict } from "./verdict.ts";

/** `unknown`, where it was a limit of Talus that left an expression without a value; null for an error of the spec.
 *  `depth`: steps that were searched completely; `about` goes before the message. */
export function limitVerdict(
  diagnostic: Diagnostic,
  depth: number,
  about = "",
): Extract<Verdict, { kind: "unknown" }> | null {
  if (diagnostic.limit !== true) return null;
  const { message, span } = diagnostic;
  return { kind: "unknown", depth: Math.max(-1, depth), reason: "incomplete", detail: `${about}${message}`, span };
}

/** The verdict for an expression without a value that no trace leads to: `unknown` for a limit of Talus, as
 *  `limitVerdict` says it, else the error of the spec. */
export function limitOrError(
  diagnostic: Diagnostic,
  depth: number,
  about = "",
): Extract<Verdict, { kind: "unknown" | "error" }> {
  return limitVerdict(diagnostic, depth, about) ?? { kind: "error", diagnostics: [diagnostic] };
}
