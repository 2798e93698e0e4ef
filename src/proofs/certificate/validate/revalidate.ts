import type { Certificate } from "../invariant/certificate-module.ts";
import { type Model, pose } from "../../../frontend/model/index.ts";
import { recheckInModel } from "./recheck-in-model.ts";
import { sampleOf, testClaim } from "../../../engines/shared/cross-check/index.ts";
import type { Reporter } from "../../../semantics/verdict/report.ts";
import type { Budget } from "../../../runtime/index.ts";

/** Whether the certificate of an earlier proof still proves the model. It only validates the certificate, and searches
 *  for nothing. Also false if a limit is reached first. */
export async function revalidate(
  model: Model,
  certificate: Certificate,
  run: { readonly budget: Budget; readonly reporter: Reporter; readonly crossCheck: boolean },
): Promise<boolean> {
  const { problem } = pose(model);
  if (problem === null) return false;
  const limits = { crossCheck: run.crossCheck, budget: run.budget };
  const { proved } = await recheckInModel(certificate, problem, model, limits, run.reporter);
  if (proved && run.crossCheck) testClaim(problem, sampleOf(problem), {});
  return proved;
}
