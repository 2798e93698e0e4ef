// Walks near states that matter: those that have refuted a lemma, and those that nearly do.
import { holds } from "../logic/evaluate.ts";
import type { Node } from "../logic/node.ts";
import { type Reach, type Sample, type State, successorsOf } from "./sample.ts";

/** The length of a walk around a state, and how far before that state it may start. */
const walkLength = 10;
const maxBackSteps = 6;

/** Adds the states of so many short walks from a state, and from those shortly before it. */
export function sampleAround(sample: Sample, center: State, walks: number): void {
  const { random } = sample;
  for (let walk = 0; walk < walks; walk++) {
    let state: State | undefined = center;
    for (let back = random.below(maxBackSteps + 1); back > 0; back--) state = state.parent ?? state;
    for (let step = 0; state !== undefined && step < walkLength; step++) {
      const successors: readonly State[] = successorsOf(state);
      const unseen = successors.filter((next) => !sample.has(next));
      const choices = unseen.length > 0 ? unseen : successors;
      state = choices[random.below(choices.length)];
      if (state !== undefined) sample.add(state);
    }
  }
}

/** For each weaker formula: the random states that are tried, the walks from those that satisfy it, and their length. */
const maxTries = 1500;
const maxStarts = 4;
const maxSteps = 6;

/** Looks for a state that satisfies `target`, by walks that stay within one of the `weaker` formulas. */
export function searchNear(sample: Sample, target: Node, weaker: readonly Node[], reach: Reach): State | undefined {
  const { random, states } = sample;
  for (const near of weaker) {
    for (let [tries, starts] = [0, 0]; tries < Math.min(maxTries, states.length) && starts < maxStarts; tries++) {
      let state: State | undefined = states[random.below(states.length)];
      if (sample.indexIn([state], near, reach) < 0) continue;
      starts++;
      for (let step = 0; state !== undefined && step < maxSteps; step++) {
        const successors: readonly State[] = successorsOf(state).filter((next) => holds(near, next));
        const found = successors.find((next) => holds(target, next));
        if (found !== undefined) return found;
        state = successors[random.below(successors.length)];
      }
    }
  }
  return undefined;
}
