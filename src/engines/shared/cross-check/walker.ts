import type { Expr, Problem } from "../../../core/ir/ir.ts";
import { splitNext } from "../../../core/ir/split-next.ts";
import type { TraceState } from "../../../core/trace/trace.ts";
import { StateMap } from "../../../core/value/state-map.ts";
import type { Value } from "../../../core/value/value.ts";
import { EvaluationError } from "../../../semantics/evaluator/index.ts";
import { demand } from "../../../semantics/evaluator/runtime/demand.ts";
import { summarized } from "../../../semantics/evaluator/runtime/totals.ts";
import { tuning } from "../../../runtime/index.ts";
import type { Probe } from "./probe.ts";
import { isWithin, probeWalk, type Walk } from "./probe-walk.ts";

/** Steps of one walk: deep enough for a round of most protocols, and short enough for several walks. */
const walkLength = 40;

/** A walk counts as at least this many states, since Init is often the costliest part. */
const minWalkCost = 4;

/** A walk ends after this many returns to its own states: it has closed its lassos. */
const maxRevisits = 4;

/** Returns values of a state that can be hashed: within `withTotals`, a total function is replaced by its summary. */
export const hashable = ({ values }: TraceState): readonly Value[] =>
  demand.keepsTotals ? values.map(summarized) : values;

/** Takes random walks that prefer rarely taken actions and new states. */
export class Walker {
  readonly #problem: Problem;
  readonly #probe: Probe;
  readonly #actions: { readonly expr: Expr; taken: number }[];

  constructor(problem: Problem, probe: Probe) {
    const { program, next } = problem;
    this.#problem = problem;
    this.#probe = probe;
    this.#actions = next === null ? [] : splitNext(program, next).map(({ expr }) => ({ expr, taken: 0 }));
  }

  /** Returns walks of up to `length` steps, with about `states` states in all. They begin with each of `prefixes` in
   *  turn, which must be real behaviours, or else in random initial states. */
  walks(
    length: number,
    prefixes: readonly (readonly TraceState[])[] = [[]],
    states: number = tuning.crossCheck.states,
  ): readonly Walk[] {
    const { init, next } = this.#problem;
    const walks: Walk[] = [];
    if (init === null || next === null || prefixes.length === 0) return walks;
    for (let [statesLeft, turn] = [states, 0]; statesLeft > 0; turn++) {
      const walk = this.#walk(init, Math.min(length, walkLength), prefixes[turn % prefixes.length]);
      statesLeft -= Math.max(minWalkCost, walk.states.length);
      if (walk.states.length > 0 || walk.end instanceof EvaluationError) walks.push(walk);
    }
    return walks;
  }

  #walk(init: Expr, length: number, prefix: readonly TraceState[]): Walk {
    const seen = new StateMap<true>();
    return probeWalk(this.#problem, this.#probe, (states) => {
      const last = states.at(-1);
      if (last !== undefined) seen.set(hashable(last), true);
      if (states.length < prefix.length) return prefix[states.length];
      if (last === undefined) return this.#probe.successor(init, 0, null);
      return states.length > length || states.length - seen.size >= maxRevisits ? undefined : this.#step(states, seen);
    });
  }

  /** Tries the actions, rarely taken ones first, until one leads to a new state from which the walk can go on. */
  #step(states: readonly TraceState[], seen: StateMap<true>): ReturnType<Probe["successor"]> {
    const { sampler } = this.#probe;
    // a random order, in which an action tends to come later the more often it was taken
    const ranked = this.#actions.map((action) => ({ action, rank: sampler.below(1000 * (action.taken + 1)) }));
    let fallback: TraceState | null | undefined = null;
    for (const { action } of ranked.sort((a, b) => a.rank - b.rank)) {
      const found = this.#probe.successor(action.expr, states.length, states[states.length - 1].values);
      if (found instanceof EvaluationError) return found;
      if (found === null) continue;
      fallback ??= found;
      if (found === undefined) continue;
      const isFirst = action.taken++ === 0;
      const isNew = seen.get(hashable(found)) === undefined;
      if (isFirst || (isNew && isWithin(this.#problem, this.#probe, states, found))) return found;
    }
    return fallback;
  }
}
