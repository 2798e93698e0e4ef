import type { Checked, CommandName } from "../answer/index.ts";
import { evaluation, isSafety, type Obligation } from "../../semantics/verdict/obligation.ts";
import { asOperand } from "../../semantics/problem/as-operand.ts";
import { constraintsOf, restrictionsOf } from "../../semantics/verdict/restriction.ts";
import type { Restriction, Unknown } from "../../semantics/verdict/verdict.ts";
import { type Model, pose } from "../../frontend/model/index.ts";
import { forInduction, listObligations } from "../task/list-obligations.ts";
import { hiddenInput } from "../../engines/shared/states/hidden-input.ts";
import type { Options } from "./options.ts";
import { conclude } from "../../semantics/verdict/conclude.ts";
import { cover } from "../../semantics/verdict/coverage.ts";
import { evidenceOf } from "../../semantics/verdict/evidence.ts";
import { withReasons } from "../runner/answer/answer-of.ts";

/** The planned checks of a run. The run sends them to its supervising process at the start, so that the supervisor can
 *  still give an accurate `unknown` if it has to kill the run. */
export interface PlannedChecks {
  /** The properties and other checks of the run. */
  readonly obligations: readonly Obligation[];
  /** The constraints and views that restrict any depth that the run reports. */
  readonly within: readonly Restriction[];
  /** The hidden input, such as randomness, that makes an explicit search only a sample; null if there is none. */
  readonly sampled: string | null;
}

const checkingCommands: readonly CommandName[] = ["check", "prove", "induct", "explore", "simulate", "dfs", "explain"];

/** Returns the scope of a command; null if the command has no obligations, or the model has errors. */
export function scopeOf(command: CommandName, model: Model, options: Options): PlannedChecks | null {
  const problem = checkingCommands.includes(command) ? pose(model, { traceInvariants: true }).problem : null;
  if (problem === null) return null;
  const listed = listObligations(command, model, problem);
  const parts = options.candidate ?? [];
  const candidate = parts.length === 1 ? parts[0] : parts.map(asOperand).join(" /\\ ");
  const namesOf = (wanted: Obligation["kind"]): readonly string[] =>
    listed.filter(({ kind }) => kind === wanted).map(({ name }) => name);
  const properties = namesOf("property").filter((name) => options.safety?.includes(name) ?? true);
  const safety = options.safety?.filter((name) => !properties.includes(name)) ?? namesOf("invariant");
  const hasSearch = options.engines?.includes("explore") ?? true;
  const mayEnumerate = command === "explore" || (command === "check" && hasSearch);
  return {
    obligations: command === "induct" ? forInduction(listed, { candidate, parts, safety, properties }) : listed,
    within: mayEnumerate && options.trustView === true ? restrictionsOf(problem, true) : constraintsOf(problem),
    sampled: mayEnumerate ? hiddenInput(problem) : null,
  };
}

/** Returns the verdict and the obligations of a run that was killed before it had an answer. */
export function killedWithin(scope: PlannedChecks | null, unknown: Unknown): Pick<Checked, "verdict" | "obligations"> {
  // the depth of a command that checks nothing says nothing about errors
  if (scope === null) return { verdict: { ...unknown, depth: -1 } };
  const { obligations, within, sampled } = scope;
  const isImplied = (one: Obligation): boolean =>
    (isSafety(one) && one.kind !== "periodic") || one.kind === "assumption";
  const ids = [evaluation, ...obligations.filter((one) => one.required && isImplied(one))];
  const reached = cover(ids, { extent: "stopped", depth: unknown.depth, within });
  const evidence = evidenceOf([unknown], [sampled === null ? reached : { ...reached, sampled }]);
  const answer = conclude({ obligations: withReasons(obligations, evidence) }, evidence);
  return { verdict: answer.verdict, obligations: answer.obligations };
}
