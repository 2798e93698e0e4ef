// Uniform walks keep all nodes in step. The states that refute a plausible lemma have a node that lags behind, or a
// message that is never read, so these walks favour some nodes, values and kinds of step, and starve others (compare PCT:
// Burckhardt et al., ASPLOS'10).
import { hashValue, isFunction, rangeList, type Value } from "../../../core/value/index.ts";
import { spend, ticks, tuning } from "../../../runtime/index.ts";
import { mix } from "../logic/node.ts";
import { newCells } from "./changes.ts";
import { type Sample, type State, successorsOf } from "./sample.ts";

/** One in so many features is starved. */
const starvedOneIn = 5;
const starvedWeight = -3;
/** The most that a walk prefers small integers, so that it gets far before it has used up its ballots or terms. */
const maxThrift = 3;

/** Takes one walk from `start`, and adds its states to the sample. Returns them. */
export function priorityWalk(sample: Sample, start: State): readonly State[] {
  const { random } = sample;
  const fraction = (): number => random.below(1000) / 1000;
  const [thrift, phaseLength] = [maxThrift * fraction(), 4 + random.below(12)];
  const visited = new Set([start.hash]);
  const path: State[] = [];
  let priorities = random.below(2 ** 30);
  for (let state = start; path.length < tuning.lemmas.length;) {
    if (random.below(phaseLength) === 0) priorities = random.below(2 ** 30);
    let [best, bestScore] = [state, -Infinity];
    for (const next of successorsOf(state)) {
      if (visited.has(next.hash)) continue;
      const score = scoreOf(next, priorities, thrift) + 0.3 * fraction();
      if (score > bestScore) [best, bestScore] = [next, score];
    }
    if (best === state) break;
    sample.add(best);
    visited.add(best.hash);
    path.push(best);
    // a step out of the constraints is sampled, but does not end the walk
    if (best.constants.isWithin(best.values)) state = best;
  }
  return path;
}

/** Sums the weights of what the step to `state` has changed: its fields, and the nodes and numbers that it involves. */
function scoreOf(state: State, priorities: number, thrift: number): number {
  const features = new Set<number>();
  let [sum, count] = [0, 0];
  const addScalars = (value: Value, field: number): void => {
    spend(ticks.element);
    if (typeof value === "number") {
      features.add(mix(field, value));
      [sum, count] = [sum + value, count + 1];
    } else if (typeof value !== "object" || value.kind === "model") features.add(hashValue(value));
    else if (value.kind === "record") for (const [i, part] of value.values.entries()) addScalars(part, mix(field, i));
    else if (isFunction(value)) for (const part of rangeList(value).slice(-2)) addScalars(part, field);
  };
  for (const { field, keys, value } of newCells(state, state.parent)) {
    features.add(field);
    for (const key of keys) features.add(hashValue(key));
    addScalars(value, field);
  }
  let score = count === 0 ? 0 : (-thrift * sum) / count;
  for (const feature of features) {
    const drawn = mix(priorities, feature) >>> 8;
    score += drawn % starvedOneIn === 0 ? starvedWeight : drawn / 2 ** 24 - 0.4;
  }
  return score;
}
