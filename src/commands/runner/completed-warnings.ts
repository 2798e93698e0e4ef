import type { Checked } from "../answer/index.ts";
import type { Diagnostic } from "../../core/diagnostic/index.ts";
import type { Options } from "../task/options.ts";
import { plans } from "./plans.ts";
import { runPlan } from "./run-plan.ts";

/** Returns the warnings of an answer after the search for disputed values, which it has not had. */
export async function completedWarnings(answer: Checked, options: Options): Promise<readonly Diagnostic[]> {
  const command = { name: answer.command, search: async () => answer };
  return (await runPlan(plans.warnings, command, answer.model, options)).warnings;
}
