import { limitTexts } from "../../answer/headline.ts";
import type { Checked } from "../../answer/index.ts";
import { isError } from "../../eval/verdict/verdict.ts";
import { verdictOf } from "../../eval/verdict/conclude.ts";
import type { Evidence } from "../../eval/verdict/evidence.ts";
import type { Obligation } from "../../eval/verdict/obligation.ts";

/** Gives each required obligation that is unchecked the reason why this evidence leaves it so. */
export function withReasons(
  obligations: readonly Obligation[],
  evidence: Evidence<Checked["details"]>,
): readonly Obligation[] {
  return obligations.map((one) =>
    one.required && one.result.status === "unchecked"
      ? { ...one, result: { status: "unchecked", reason: whyUnchecked(one, evidence) } }
      : one,
  );
}

function whyUnchecked({ kind }: Obligation, evidence: Evidence<Checked["details"]>): string {
  const verdict = verdictOf(evidence);
  const { induction, search, walks } = evidence.details;
  if (evidence.omissions.some(({ reason }) => reason === "translation")) return "`quint run` may have other behaviours";
  if (kind === "periodic") return "_PERIODIC is not supported";
  if (induction !== undefined && verdict.kind !== "unknown") return "the induction failed";
  if ("trace" in verdict && verdict.trace.hypothesis !== undefined) return "the trace need not be reachable";
  if ((search?.violations ?? 0) > 0) return "another check was violated";
  if (isError(verdict)) return "the run stopped at an error";
  if (kind === "postcondition") return "it needs a finished explicit search";
  if (verdict.kind !== "unknown") return "no engine decided it";
  if (walks !== undefined) return "random walks are not a proof";
  if (verdict.reason !== "incomplete") return limitTexts[verdict.reason];
  return verdict.cause === "skipped" ? "this engine does not support it" : verdict.detail;
}
