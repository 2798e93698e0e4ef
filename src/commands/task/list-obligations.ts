import type { CommandName } from "../answer/index.ts";
import { distinctObligations, type Obligation, type ObligationKind } from "../../semantics/verdict/obligation.ts";
import { checksOf, withoutNamed } from "../../core/ir/checks-of.ts";
import type { Check, Problem } from "../../core/ir/ir.ts";
import { type Model, type ModelRequest, pose } from "../../frontend/model/index.ts";

/** The names that `induct` is given: its candidate, and the invariants that the candidate has to imply. */
export interface InductionGoals {
  readonly candidate: string;
  readonly safety: readonly string[];
  /** The properties whose initial conditions and actions it has to imply. */
  readonly properties?: readonly string[] | undefined;
  /** The safety properties that it cannot check. They stay required. */
  readonly unsupported?: readonly string[] | undefined;
  /** The invariants that are conjuncts of the candidate. */
  readonly parts?: readonly string[];
  /** Assumptions that could not be decided. */
  readonly unchecked?: readonly string[] | undefined;
}

/** Returns the names that the request gives, or else the configuration. */
export function requestedChecks({ request, config }: Model): Record<"invariants" | "properties", readonly string[]> {
  const { invariants = config?.invariants.map(({ text }) => text) ?? [] } = request;
  return { invariants, properties: request.properties ?? config?.properties.map(({ text }) => text) ?? [] };
}

/** Returns a request that keeps the behaviours of the model if its checks are replaced. Where the configuration names
 *  no behaviour spec, the temporal properties would otherwise decide between Spec and Next. */
export function sameBehaviours(model: Model): ModelRequest {
  const isImplicit =
    model.config?.specification == null && pose(model, { traceInvariants: true }).specification != null;
  return isImplicit ? { ...model.request, prefersSpec: true } : model.request;
}

/** Returns a model with the same behaviours, and without the checks of these names. */
export function withoutFailed(model: Model, failed: readonly string[] = []): Model {
  if (failed.length === 0) return model;
  const { invariants, properties } = requestedChecks(model);
  const request = {
    ...sameBehaviours(model),
    invariants: invariants.filter((name) => !failed.includes(name)),
    properties: properties.filter((name) => !failed.includes(name)),
    ...(failed.includes("no deadlock") && { deadlock: false }),
  };
  return { ...model, request, problem: model.problem && withoutNamed(model.problem, failed) };
}

/**
 * Returns everything that a command is asked to check, all of it still unchecked.
 *
 * If the request or the configuration names a property that the problem lacks, it is listed as a temporal property.
 * Only coverage that names it can decide such a property, so it cannot be dropped silently.
 *
 * Precondition: `problem` is the one that the model poses, before an engine has removed anything.
 */
export function listObligations(command: CommandName, model: Model, problem: Problem): readonly Obligation[] {
  const { request } = model;
  const { program, liveness, postcondition, periodic, checkDeadlock, next } = problem;
  const checks = checksOf(problem, "required");
  // the comparison of a mutant's steps with the original's does not check the named properties
  const requested = request.comparesSteps === true ? [] : Object.values(requestedChecks(model)).flat();
  const missing = requested.filter((name) => ![...checks, ...liveness].some((check) => check.name === name));
  const skipsLiveness = command === "prove" && request.invariants !== undefined && request.properties === undefined;
  const temporal = liveness.map(({ name }) => required("temporal", name));
  const isInitial = ({ name, about }: Check): boolean =>
    about === "initial state" && !checks.some((other) => other.name === name && other.about === "step");
  return distinctObligations([
    ...checks.map((check) => ({
      ...required(check.about === "state" ? "invariant" : "property", check.name),
      ...(isInitial(check) && { isInitial: true as const }),
    })),
    ...(skipsLiveness ? temporal.map((obligation) => notRequired(obligation, "only --inv was requested")) : temporal),
    ...missing.map((name) => required("temporal", name)),
    ...(checkDeadlock && next !== null ? [required("deadlock", "no deadlock")] : []),
    ...(postcondition === null ? [] : [required("postcondition", postcondition.name)]),
    ...checksOf(problem, "possible").map(({ name }) => required("possible", name)),
    ...(periodic === null ? [] : [required("periodic", periodic)]),
    ...program.assumptions.map(({ name }) => required("assumption", name)),
  ]);
}

/** Returns the obligations of an induction: its goals and the assumptions. The model's other obligations stay listed,
 *  but are not required. */
export function forInduction(modelObligations: readonly Obligation[], goals: InductionGoals): readonly Obligation[] {
  const own = [required("inductive", goals.candidate), ...goals.safety.map((name) => required("invariant", name))];
  const others = modelObligations.map((obligation) => {
    if (obligation.kind === "property" && goals.properties?.includes(obligation.name) === true) return obligation;
    if (obligation.kind === "temporal" && goals.unsupported?.includes(obligation.name) === true) return obligation;
    if (obligation.kind === "invariant" && goals.parts?.includes(obligation.name) === true)
      return notRequired(obligation, "part of the candidate, which was not proved to be an invariant");
    if (obligation.kind !== "assumption") return notRequired(obligation, "not part of the induction");
    const isUnused = goals.unchecked?.includes(obligation.name) === true;
    return isUnused ? notRequired(obligation, "undecided, and not used by the induction") : obligation;
  });
  return distinctObligations([...own, ...others]);
}

export function required(kind: ObligationKind, name: string): Obligation {
  return { kind, name, required: true, result: { status: "unchecked", reason: "no engine decided it" } };
}

function notRequired(obligation: Obligation, reason: string): Obligation {
  return { ...obligation, required: false, result: { status: "unchecked", reason } };
}
