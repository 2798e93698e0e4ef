import type { CommandName } from "../../answer/index.ts";
import type { Obligation } from "../../answer/obligation.ts";
import { asOperand } from "../../eval/problem/as-operand.ts";
import { hiddenInput } from "../../search/hidden-input.ts";
import { constraintsOf, type Restriction, restrictionsOf } from "../../eval/verdict/restriction.ts";
import { type Model, pose } from "../../frontend/model/index.ts";
import { forInduction, listObligations } from "../../portfolio/obligations/list-obligations.ts";
import type { RunOrder } from "./run-messages.ts";

/** What a run sets out to check, and what may qualify its progress. The main thread reports it if the run is cut short. */
export interface Scope {
  readonly obligations: readonly Obligation[];
  readonly within: readonly Restriction[];
  readonly sampled: string | null;
}

const checking: readonly CommandName[] = ["check", "prove", "induct", "explore", "simulate", "dfs", "explain"];

/** Null for a command without obligations, and for a model with errors. */
export function scopeOf(model: Model, { command, options }: RunOrder): Scope | null {
  const problem = checking.includes(command) ? pose(model, { traceInvariants: true }).problem : null;
  if (problem === null) return null;
  const listed = listObligations(command, model, problem);
  const parts = options.invariants ?? [];
  const candidate = parts.length === 1 ? parts[0] : parts.map(asOperand).join(" /\\ ");
  const safety = options.safety ?? listed.filter(({ kind }) => kind === "invariant").map(({ name }) => name);
  const mayEnumerate = command === "explore" || (command === "check" && options.engines?.includes("explore") !== false);
  return {
    obligations: command === "induct" ? forInduction(listed, { candidate, safety }) : listed,
    within: mayEnumerate ? restrictionsOf(problem, true) : constraintsOf(problem),
    sampled: mayEnumerate ? hiddenInput(problem) : null,
  };
}
