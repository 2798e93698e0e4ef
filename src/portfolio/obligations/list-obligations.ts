import type { CommandName } from "../../answer/index.ts";
import { mergeObligations, type Obligation, type ObligationKind } from "../../eval/verdict/obligation.ts";
import { checksOf } from "../../core/ir/checks-of.ts";
import type { Problem } from "../../core/ir/ir.ts";
import type { Model } from "../../frontend/model/index.ts";

/** The names that `induct` is given: its candidate, and the invariants that the candidate has to imply. */
export interface InductionGoals {
  readonly candidate: string;
  readonly safety: readonly string[];
  /** Assumptions that could not be decided. */
  readonly unchecked?: readonly string[] | undefined;
}

/** Everything that a command is asked to check, all of it still unchecked. Precondition: `problem` is the one that the
 *  model poses, before an engine has removed anything. A name of the request or the configuration that the problem has
 *  lost is listed as a temporal property, which only a verdict that names it can decide. */
export function listObligations(command: CommandName, model: Model, problem: Problem): readonly Obligation[] {
  const { request, config } = model;
  const { program, liveness, postcondition, periodic, checkDeadlock, next } = problem;
  const checks = checksOf(problem, "required");
  const named = [
    ...(request.invariants ?? config?.invariants.map(({ text }) => text) ?? []),
    ...(request.properties ?? config?.properties.map(({ text }) => text) ?? []),
  ];
  // comparing the steps of a mutant asks nothing of the temporal properties
  const asked = request.comparesSteps === true ? [] : named;
  const lost = asked.filter((name) => ![...checks, ...liveness].some((one) => one.name === name));
  const skipsLiveness = command === "prove" && request.invariants !== undefined && request.properties === undefined;
  const temporal = liveness.map(({ name }) => open("temporal", name));
  const all = [
    ...checks.map(({ name, about }) => open(about === "state" ? "invariant" : "property", name)),
    ...(skipsLiveness ? temporal.map((one) => notAsked(one, "only --inv was requested")) : temporal),
    ...lost.map((name) => open("temporal", name)),
    ...(checkDeadlock && next !== null ? [open("deadlock", "no deadlock")] : []),
    ...(postcondition === null ? [] : [open("postcondition", postcondition.name)]),
    ...checksOf(problem, "possible").map(({ name }) => open("possible", name)),
    ...(periodic === null ? [] : [open("periodic", periodic)]),
    ...program.assumptions.map(({ name }) => open("assumption", name)),
  ];
  return mergeObligations([all], "weakest");
}

/** The obligations of an induction: its goals and the assumptions. The model's others stay listed, as not required. */
export function forInduction(ofModel: readonly Obligation[], goals: InductionGoals): readonly Obligation[] {
  const own = [open("inductive", goals.candidate), ...goals.safety.map((name) => open("invariant", name))];
  const others = ofModel.map((one) => {
    if (one.kind !== "assumption") return notAsked(one, "not part of the induction");
    return goals.unchecked?.includes(one.name) === true
      ? notAsked(one, "undecided, and not used by the induction")
      : one;
  });
  return mergeObligations([own, others], "weakest");
}

function open(kind: ObligationKind, name: string): Obligation {
  return { kind, name, required: true, result: { status: "unchecked", reason: "no engine decided it" } };
}

function notAsked(obligation: Obligation, reason: string): Obligation {
  return { ...obligation, required: false, result: { status: "unchecked", reason } };
}
