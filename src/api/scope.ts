import type { Checked, CommandName } from "../answer/index.ts";
import type { Obligation } from "../eval/verdict/obligation.ts";
import { asOperand } from "../eval/problem/as-operand.ts";
import { constraintsOf, restricted, restrictionsOf } from "../eval/verdict/restriction.ts";
import type { Verdict, Restriction } from "../eval/verdict/verdict.ts";
import { type Model, pose } from "../frontend/model/index.ts";
import { decideObligations } from "../portfolio/obligations/decide-obligations.ts";
import { forInduction, listObligations } from "../portfolio/obligations/list-obligations.ts";
import { hiddenInput } from "../search/hidden-input.ts";
import type { Options } from "./options.ts";

/** The obligations of a run, and the restrictions on its progress. A supervisor reports it if it kills the run. */
export interface Scope {
  readonly obligations: readonly Obligation[];
  readonly within: readonly Restriction[];
  readonly sampled: string | null;
}

const checking: readonly CommandName[] = ["check", "prove", "induct", "explore", "simulate", "dfs", "explain"];

/** Null for a command without obligations, and for a model with errors. */
export function scopeOf(command: CommandName, model: Model, options: Options): Scope | null {
  const problem = checking.includes(command) ? pose(model, { traceInvariants: true }).problem : null;
  if (problem === null) return null;
  const listed = listObligations(command, model, problem);
  const parts = options.candidate ?? [];
  const candidate = parts.length === 1 ? parts[0] : parts.map(asOperand).join(" /\\ ");
  const safety = options.safety ?? listed.filter(({ kind }) => kind === "invariant").map(({ name }) => name);
  const mayEnumerate = command === "explore" || (command === "check" && options.engines?.includes("explore") !== false);
  return {
    obligations: command === "induct" ? forInduction(listed, { candidate, safety }) : listed,
    within: mayEnumerate ? restrictionsOf(problem, true) : constraintsOf(problem),
    sampled: mayEnumerate ? hiddenInput(problem) : null,
  };
}

/** Returns the verdict and the obligations of a run that was killed before it had an answer. */
export function killedWithin(
  command: CommandName,
  scope: Scope | null,
  unknown: Extract<Verdict, { kind: "unknown" }>,
): Pick<Checked, "verdict" | "obligations"> {
  if (scope === null) return { verdict: unknown };
  const { obligations, within, sampled } = scope;
  const verdict = restricted(sampled === null ? unknown : { ...unknown, sampled }, within);
  return { verdict, obligations: decideObligations(obligations, { command, verdict, others: [], details: {} }) };
}
