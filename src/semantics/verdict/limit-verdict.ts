import type { Diagnostic } from "../../core/diagnostic/diagnostic.ts";
import type { Unknown, Verdict, Finding } from "./verdict.ts";
import { isInfiniteValue } from "../evaluator/evaluation-error.ts";
import type { Coverage } from "./coverage.ts";
import { errorIn, type Evidence, mapFindings } from "./evidence.ts";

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

/** Turns each error about enumerating an infinite set or function, or about a variable without a set, into a limit.
 *  TLC stops there, but the spec is not wrong. `before` is the coverage of the search up to that point. */
export function infinityAsLimit<E extends Evidence<unknown>>(evidence: E, before?: Coverage): E {
  const depth = before?.depth ?? -1;
  const changed = mapFindings(evidence, (finding) => asLimit(finding, depth) ?? finding);
  if (changed.findings.every((finding, i) => finding === evidence.findings[i])) return evidence;
  return errorIn(changed) === undefined
    ? { ...changed, depth, covered: before === undefined ? [] : [before] }
    : changed;
}

/** Returns the `unknown` that replaces the finding; null if it is not about infinity. */
function asLimit(finding: Finding, depth: number): Finding | null {
  if (finding.kind !== "evaluation-error" && finding.kind !== "assumption") return null;
  const { code, message, hint, span } = finding.diagnostic;
  if (!isAboutInfinity(finding.diagnostic)) return null;
  const detail = code === "E522" && hint !== undefined ? `${message}; ${hint}` : message;
  return { kind: "unknown", depth, reason: "incomplete", detail, span };
}

/** Whether an infinite set or function was enumerated, or a variable has no set, as in `\E x : P`. */
export const isAboutInfinity = (diagnostic: Diagnostic): boolean =>
  diagnostic.code === "E522" || isInfiniteValue(diagnostic);
