import { withoutNamed } from "../../core/ir/checks-of.ts";
import { type Model, pose } from "../../frontend/model/index.ts";
import { requestedChecks } from "./list-obligations.ts";

/** Returns a model with the same behaviours, and without the checks of these names. */
export function withoutFailed(model: Model, failed: readonly string[] = []): Model {
  if (failed.length === 0) return model;
  const { invariants, properties } = requestedChecks(model);
  // if the configuration names no behaviour spec, the temporal properties decide between Spec (N303) and Next
  const prefersSpec = pose(model, { traceInvariants: true }).diagnostics.some(({ code }) => code === "N303");
  const request = {
    ...model.request,
    invariants: invariants.filter((name) => !failed.includes(name)),
    properties: properties.filter((name) => !failed.includes(name)),
    ...(failed.includes("no deadlock") && { deadlock: false }),
    ...(prefersSpec && { prefersSpec }),
  };
  return { ...model, request, problem: model.problem && withoutNamed(model.problem, failed) };
}
