import type { Problem } from "../../core/ir/ir.ts";
import type { Value } from "../../core/value/index.ts";
import { hiddenInput } from "../../engines/shared/states/hidden-input.ts";
import { traverseGraph } from "../../engines/shared/states/traverse-graph.ts";
import { type Budget, spend, ticks, ticksPerSecond } from "../../runtime/index.ts";
import type { Levelled, Tell } from "../../semantics/evaluator/index.ts";
import { createModelValues } from "../../semantics/verdict/check-assumptions.ts";
import { problemOfGoals } from "../goals/index.ts";
import { canSample, sampleWithin } from "../growth/sampling.ts";

export type State = readonly Value[];

/** The limits of one sanity check. */
export interface Effort {
  readonly budget: Budget;
  readonly workSeconds: number;
}

/** Takes a reachable state, all its successors, also those outside the constraints, and its distance from Init.
 *  Returns whether the search is to go on. */
type Visit = (state: State, successors: readonly State[], depth: number) => boolean;

const throwError: Tell = (_, error) => {
  throw error;
};

/** False if storing so many generated states would take more work than there is. */
export const mayVisitAll = ({ program }: Problem, { workSeconds }: Effort, generated: number): boolean =>
  generated * (ticks.state + program.variables.length * ticks.variable) <= workSeconds * ticksPerSecond;

/** Visits the reachable states breadth-first, and returns whether it has visited all. It visits none if the steps
 *  depend on more than the state. */
export function visitStates(problem: Problem, levelled: Levelled, effort: Effort, visit: Visit): boolean {
  const behaviours = problemOfGoals(problem, []);
  if (!canSample(problem) || hiddenInput({ ...behaviours, fairness: problem.fairness }) !== null) return false;
  const search = (): boolean => {
    createModelValues(problem.program);
    for (const { source, depth, arrivals } of traverseGraph(behaviours, throwError, levelled)) {
      const successors: State[] = [];
      for (const { values } of arrivals) {
        spend(ticks.state + values.length * ticks.variable);
        successors.push(values);
      }
      if (source !== null && !visit(source.values, successors, depth - 1)) return false;
    }
    return true;
  };
  return sampleWithin(effort.budget, effort.workSeconds, search) === true;
}
