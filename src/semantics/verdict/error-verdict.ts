import type { Diagnostic } from "../../core/diagnostic/diagnostic.ts";
import { isAssertion, isUndefinedValue } from "../evaluator/evaluation-error.ts";
import type { Check } from "../../core/ir/ir.ts";
import type { Trace } from "../../core/trace/trace.ts";
import { limitVerdict } from "./limit-verdict.ts";
import type { Verdict } from "./verdict.ts";
import { placeOfError } from "./verdict-words.ts";

/**
 * Returns the verdict for a check that cannot be evaluated at the end of a trace: an evaluation error, a failed Assert,
 * or a limit of Talus. `check` is null for Init and Next.
 */
export function errorVerdict(
  check: Check | null,
  diagnostic: Diagnostic,
  trace: Trace,
): Extract<Verdict, { readonly kind: "evaluation-error" | "assert" | "unknown" }> {
  if (isAssertion({ diagnostic })) return { kind: "assert", diagnostic, trace, ...(check && { check: check.name }) };
  const searchedDepth = trace.states.length - 2; // the steps before the one that ends the trace
  const atLimit = limitVerdict(diagnostic, searchedDepth);
  if (atLimit !== null) return atLimit;
  return { kind: "evaluation-error", in: placeOfError(check), property: check?.name ?? null, diagnostic, trace };
}

export type UndefinedValue = Extract<Verdict, { readonly kind: "evaluation-error" }>;

/** Whether the verdict is an evaluation error that `undefinedValues: "skip"` would skip. */
export const isAboutUndefined = (verdict: Verdict): verdict is UndefinedValue =>
  verdict.kind === "evaluation-error" && isUndefinedValue(verdict.diagnostic);
