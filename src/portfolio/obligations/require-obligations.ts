import type { Checked } from "../../answer/index.ts";
import { withOmissions } from "../../eval/verdict/conclude.ts";
import { mergeObligations, type Obligation, unmet } from "../../eval/verdict/obligation.ts";
import { notChecked } from "../../eval/verdict/omission.ts";
import { isSuccess } from "../../eval/verdict/verdict.ts";

/**
 * Concludes a success again, with each required obligation that is not met as an omission. This guards exit code 0, so
 * it applies to every final answer, but not to the answer of one engine among several.
 */
export function requireObligations(given: Checked): Checked {
  const answer = withMissingAssumptions(given);
  if (!isSuccess(answer.verdict)) return answer;
  return withOmissions(answer, notChecked([...new Set(unmet(answer.obligations).map(({ name }) => name))]));
}

/** Adds the assumptions of a Quint spec that no engine has seen. */
function withMissingAssumptions(answer: Checked): Checked {
  const result = { status: "unchecked", reason: "it needs a constant without a value" } as const;
  const missing = (answer.model.quint?.uncheckedAssumptions ?? []).map(
    (name): Obligation => ({ kind: "assumption", name, required: true, result }),
  );
  if (missing.length === 0) return answer;
  return { ...answer, obligations: mergeObligations([answer.obligations ?? [], missing], "weakest") };
}
