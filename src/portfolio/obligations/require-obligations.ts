import type { Checked } from "../../answer/index.ts";
import { unmet } from "../../eval/verdict/obligation.ts";
import type { Verdict } from "../../eval/verdict/verdict.ts";

/**
 * Turns a success into `unknown` if a required obligation is not met, and records in `otherwise` what is still known.
 * This guards exit code 0, so it applies to every final answer, but not to the answer of one engine among several.
 */
export function requireObligations(answer: Checked): Checked {
  const { verdict, others } = answer;
  const names = [...new Set(unmet(answer.obligations).map(({ name }) => name))];
  if (names.length === 0 || (verdict.kind !== "holds" && verdict.kind !== "proved")) return answer;
  const unknown: Verdict = {
    kind: "unknown",
    depth: answer.depth,
    reason: "incomplete",
    cause: "skipped",
    detail: `${names.join(", ")} ${names.length === 1 ? "was" : "were"} not checked`,
    otherwise: verdict.kind === "proved" || verdict.complete ? "no error" : "no error up to depth",
    ...(verdict.within === undefined ? {} : { within: verdict.within }),
    ...(verdict.kind === "holds" && verdict.sampled !== undefined ? { sampled: verdict.sampled } : {}),
  };
  return { ...answer, verdict: unknown, others: [verdict, ...others] };
}
