import type { Problem } from "../../core/ir/ir.ts";
import type { Budget } from "../../runtime/index.ts";
import { countReachable, ValueCounter, type ValueCounts } from "../../engines/shared/states/value-counter.ts";
import { canSample, sampleWithin } from "./sampling.ts";

/** Counts the values of each variable by a search of its own. Returns null unless `canSample`, or if it reaches no state. */
export function countValues(problem: Problem, budget: Budget, workSeconds: number): ValueCounts | null {
  if (!canSample(problem)) return null;
  const { program } = problem;
  const counter = new ValueCounter(program.variables.map(({ id }) => id));
  const isComplete = sampleWithin(budget, workSeconds, () => countReachable(problem, counter));
  return counter.states === 0 ? null : counter.counts(program, isComplete === true);
}
