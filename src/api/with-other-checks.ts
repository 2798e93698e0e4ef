import type { Checked } from "../answer/index.ts";
import type { ModelRequest } from "../frontend/model/index.ts";

/** Returns the request with other checks, about the behaviours of `answer`. If the configuration names no behaviour
 *  spec, the choice between Spec (N303) and Init with Next would otherwise depend on the checks. */
export function withOtherChecks(request: ModelRequest, answer: Checked, checks: Partial<ModelRequest>): ModelRequest {
  return { ...request, ...checks, ...(answer.warnings.some(({ code }) => code === "N303") && { prefersSpec: true }) };
}
