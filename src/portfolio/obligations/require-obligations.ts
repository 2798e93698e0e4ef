import type { Checked } from "../../answer/index.ts";
import { withOmissions } from "../../eval/verdict/conclude.ts";
import { unmet } from "../../eval/verdict/obligation.ts";
import { notChecked } from "../../eval/verdict/omission.ts";
import { isSuccess } from "../../eval/verdict/verdict.ts";

/**
 * Concludes a success again, with each required obligation that is not met as an omission. This guards exit code 0, so
 * it applies to every final answer, but not to the answer of one engine among several.
 */
export function requireObligations(answer: Checked): Checked {
  if (!isSuccess(answer.verdict)) return answer;
  return withOmissions(answer, notChecked([...new Set(unmet(answer.obligations).map(({ name }) => name))]));
}
