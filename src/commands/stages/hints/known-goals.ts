// Reads from an answer which actions, premises and witnesses are reached, and which are unreachable. It searches nothing.
import { premisesOf } from "../../../analysis/goals/index.ts";
import type { GoalName } from "../../answer/changes.ts";
import type { Checked } from "../../answer/index.ts";
import type { Check, Problem } from "../../../core/ir/ir.ts";
import type { Trace } from "../../../core/trace/index.ts";
import { createLevelled, truthOf } from "../../../semantics/evaluator/index.ts";
import { untakenByAll } from "../../../semantics/verdict/untaken.ts";
import { abandonAfter, tuning } from "../../../runtime/index.ts";
import { untakenBy } from "../../../engines/shared/states/vacuity-of.ts";
import { textOf } from "../goals/premise-report.ts";
import { acceptsHints } from "./accepts-hints.ts";
import { tracesOf } from "./record-traces.ts";

/** Returns the goals that a proof or a complete search has excluded. */
export function unreachableGoals(answer: Checked): readonly GoalName[] {
  const actions = (answer.details.untaken ?? []).filter(({ steps }) => steps === null);
  return [...actions.map(asAction), ...listedGoals(answer, "unreachable")];
}

/** Returns the goals that the run has reached. A run that an error has ended lists none, so its traces count too. */
export function reachedGoals(answer: Checked, problem: Problem): readonly GoalName[] {
  const { untaken, coverage, search } = answer.details;
  const traces = tracesOf(answer).map(({ trace }) => trace);
  const walked = coverage !== undefined && coverage.generated > 0 ? coverage.untaken : undefined;
  const lists = [untakenBy(problem, search?.actions ?? [], 0), untaken, walked].filter((list) => list !== undefined);
  const missed = new Set(untakenByAll(lists).map(({ name }) => name));
  const taken = untakenBy(problem, [], 0).filter(({ name }) => !missed.has(name));
  const labels = traces.flatMap(({ states }) => states.flatMap(({ action }) => action ?? []));
  const premises = abandonAfter(tuning.hints.seconds.record, () => premisesAlong(traces, problem, answer)) ?? [];
  return [...taken.map(asAction), ...labels.map(asAction), ...premises, ...listedGoals(answer, "reached")];
}

const asAction = ({ name }: { readonly name: string }): GoalName => ({ kind: "action", name });

function listedGoals({ details }: Checked, wanted: "reached" | "unreachable"): readonly GoalName[] {
  const goals = (details.goals ?? []).filter(({ status }) => status === wanted);
  const witnesses = (details.witnesses ?? []).filter(({ status }) => status === wanted);
  return [
    ...goals.map(({ kind, name, text }) => ({ kind, name, text })),
    ...witnesses.map(({ name }): GoalName => ({ kind: "witness", name })),
  ];
}

function premisesAlong(traces: readonly Trace[], problem: Problem, { model }: Checked): readonly GoalName[] {
  if (traces.length === 0 || !acceptsHints(problem)) return [];
  const { evaluator, atLevel } = createLevelled(problem.program);
  const failsIn = ({ states }: Trace, negation: Omit<Check, "role">): boolean =>
    states.some(({ values }, depth) => {
      const next = negation.about === "step" ? states.at(depth + 1)?.values : null;
      if (next === undefined || (negation.about === "initial state" && depth > 0)) return false;
      atLevel(depth + 1);
      return truthOf(evaluator, negation, values, next) === false;
    });
  return premisesOf(problem)
    .filter(({ name, span, negations }) =>
      negations.some((negation) => traces.some((trace) => failsIn(trace, { ...negation, name, span }))),
    )
    .map((premise) => ({ kind: "premise", name: premise.name, text: textOf(premise, model.sources) }));
}
