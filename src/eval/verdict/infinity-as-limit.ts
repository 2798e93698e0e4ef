import { isInfiniteValue } from "../explicit/evaluation-error.ts";
import type { Coverage } from "./coverage.ts";
import { errorIn, type Evidence, mapFindings } from "./evidence.ts";
import type { Finding } from "./verdict.ts";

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
  const isUnbounded = code === "E522"; // as in `\E x : P`
  if (!isUnbounded && !isInfiniteValue(finding.diagnostic)) return null;
  const detail = isUnbounded && hint !== undefined ? `${message}; ${hint}` : message;
  return { kind: "unknown", depth, reason: "incomplete", detail, span };
}
