import { checksOf } from "../../../core/ir/checks-of.ts";
import type { Check, Problem } from "../../../core/ir/ir.ts";
import type { Trace } from "../../../core/trace/index.ts";
import { hasSummary } from "../../../core/value/summary.ts";
import { repeatableConstraints } from "../../../engines/shared/states/hidden-input.ts";
import { abandonAfter, tuning } from "../../../runtime/index.ts";
import { createLevelled, truthOf } from "../../../semantics/evaluator/index.ts";
import { asOperand } from "../../../semantics/problem/as-operand.ts";
import { failedCheck, isCounterexample, type Verdict } from "../../../semantics/verdict/verdict.ts";
import type { Checked } from "../../answer/answer.ts";
import { scopeOf } from "../../answer/scope.ts";
import { essential, type Section } from "./section.ts";

/** Says that a check has failed in a state or step that a constraint excludes; no section if it has not. */
export function constraintSections(verdict: Verdict, answer: Checked): readonly Section[] {
  const { problem, model } = answer;
  if (problem === null || !isCounterexample(verdict) || verdict.trace.hypothesis !== undefined) return [];
  const { trace } = verdict;
  const failed = checksOf(problem, "required").find(({ name }) => name === failedCheck(verdict));
  const names = scopeOf(answer).constraints.map(({ name }) => name);
  if (failed === undefined || names.length === 0 || trace.loop !== undefined) return [];
  const constraint = abandonAfter(tuning.budgets.lastSuccessors, () => excludingConstraint(problem, trace, names));
  if (constraint === undefined) return [];
  const last = trace.states.length;
  const lines =
    constraint.about === "step"
      ? [`The step to state ${last} is outside ACTION_CONSTRAINT ${constraint.name}.`]
      : [`State ${last} is outside CONSTRAINT ${constraint.name}.`];
  lines.push("As in TLC, it is still checked, but the search does not go on from there.");
  if (constraint.about === "state" && failed.about === "state" && model.quint === undefined)
    lines.push(`To skip such states, check ${asOperand(constraint.name)} => ${asOperand(failed.name)} instead.`);
  return [essential(`\n${lines.join("\n")}\n`)];
}

/** Returns the first of the named constraints that is false in the last state of a trace, or on its last step. */
function excludingConstraint(problem: Problem, { states }: Trace, names: readonly string[]): Check | undefined {
  const [last, before] = [states.at(-1)?.values, states.at(-2)?.values];
  // a trace does not show the variable of a trace invariant
  if (last?.length !== problem.program.variables.length || [...last, ...(before ?? [])].some(hasSummary)) return;
  const { evaluator, atLevel } = createLevelled(problem.program, { writesFiles: () => false });
  return repeatableConstraints(problem).find((check) => {
    if (!names.includes(check.name)) return false;
    atLevel(check.about === "step" ? states.length - 1 : states.length);
    if (check.about !== "step") return truthOf(evaluator, check, last, null) === false;
    return before !== undefined && truthOf(evaluator, check, before, last) === false;
  });
}
