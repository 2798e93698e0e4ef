import type { Problem, Program } from "../../../core/ir/ir.ts";
import { hashValue, secondWord } from "../../../core/value/hash.ts";
import { makeTuple, type Value } from "../../../core/value/index.ts";
import { createLevelled } from "../../../semantics/evaluator/index.ts";
import { spend, ticks, tuning } from "../../../runtime/index.ts";
import { StateIdentity } from "./state-identity.ts";
import { traverseGraph } from "./traverse-graph.ts";

export interface ValueCounts {
  /** The number of distinct states that were counted. */
  readonly states: number;
  /** These are all reachable states. Otherwise each count is a lower bound. */
  readonly complete: boolean;
  /** The variable with the most values comes first. */
  readonly variables: readonly { readonly name: string; readonly values: number }[];
}

const hashOf = (value: Value): number => hashValue(value) * 2 ** 21 + (secondWord() >>> 11);

/** Counts the distinct values of some variables, by 53 bits of their hashes. */
export class ValueCounter {
  readonly #states = new Set<number>();
  readonly #hashes: ReadonlyMap<number, Set<number>>;

  constructor(variables: readonly number[]) {
    this.#hashes = new Map(variables.map((variable) => [variable, new Set()]));
  }

  get states(): number {
    return this.#states.size;
  }

  add(state: readonly Value[]): void {
    spend(ticks.state + state.length * ticks.variable);
    this.#states.add(hashOf(makeTuple(state)));
    for (const [variable, seen] of this.#hashes) seen.add(hashOf(state[variable]));
  }

  counts({ variables }: Program, complete: boolean): ValueCounts {
    const counts = [...this.#hashes].map(([variable, { size }]) => ({ name: variables[variable].name, values: size }));
    return { states: this.states, complete, variables: counts.sort((a, b) => b.values - a.values) };
  }
}

/** Adds the reachable states to a counter, by a breadth-first search under the constraints and the VIEW, but without
 *  SYMMETRY. Returns false if there are too many. May throw `EvaluationError`. */
export function countReachable(problem: Problem, counter: ValueCounter): boolean {
  const levelled = createLevelled(problem.program);
  const identity = new StateIdentity(levelled.evaluator, problem.view, []);
  for (const { arrivals } of traverseGraph(problem, undefined, levelled, identity)) {
    for (const { values, status } of arrivals) {
      spend(ticks.state);
      if (status === "new") counter.add(values);
    }
    if (counter.states > tuning.diagnosis.maxCountedStates) return false;
  }
  return true;
}
