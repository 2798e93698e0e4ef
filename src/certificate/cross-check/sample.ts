import { invariant } from "../../base/invariant.ts";
import { remember } from "../../base/remember.ts";
import { EvaluationError } from "../../eval/explicit/index.ts";
import type { Expr, Problem } from "../../core/ir/ir.ts";
import { splitNext } from "../../core/ir/split-next.ts";
import type { TraceState } from "../../core/trace/trace.ts";
import { StateMap } from "../../core/value/state-map.ts";
import { tuning } from "../../runtime/index.ts";
import { Probe } from "./probe.ts";
import { isWithin, probeWalk, type Walk } from "./probe-walk.ts";

/** Real behaviours of a problem. */
export interface Sample {
  readonly walks: readonly Walk[];
  /** States in all walks, repetitions included. */
  readonly states: number;
}

/**
 * Returns random walks of up to `length` steps that prefer rarely taken actions and new states. They depend only on
 * Init, Next and the constraints, and are the same in every run.
 */
export function sampleBehaviours(problem: Problem, length = Infinity): Sample {
  const { init, next } = problem;
  if (init === null || next === null) return { walks: [], states: 0 };
  const walker = new Walker(problem, init, next);
  const walks: Walk[] = [];
  for (let statesLeft: number = tuning.crossCheck.states; statesLeft > 0; ) {
    const walk = walker.walk(Math.min(length, tuning.crossCheck.length));
    statesLeft -= Math.max(minWalkCost, walk.states.length);
    if (walk.states.length > 0 || walk.end instanceof EvaluationError) walks.push(walk);
  }
  return { walks, states: walks.reduce((sum, walk) => sum + walk.states.length, 0) };
}

/** Returns the sample without a bound. It is taken once for all claims about a problem. */
export const sampleOf: (problem: Problem) => Sample = remember(sampleBehaviours, new WeakMap<Problem, Sample>());

/** A walk counts as at least this many states, since Init is often the costliest part. */
const minWalkCost = 4;

/** A walk ends after this many returns to its own states: it has closed its lassos. */
const maxRevisits = 4;

class Walker {
  readonly #problem: Problem;
  readonly #init: Expr;
  readonly #probe: Probe;
  readonly #actions: { readonly expr: Expr; taken: number }[];

  constructor(problem: Problem, init: Expr, next: Expr) {
    this.#problem = problem;
    this.#init = init;
    this.#probe = new Probe(problem);
    this.#actions = splitNext(problem.program, next).map(({ expr }) => ({ expr, taken: 0 }));
  }

  walk(length: number): Walk {
    const seen = new StateMap<true>();
    return probeWalk(this.#problem, this.#probe, (states) => {
      const last = states.at(-1);
      if (last === undefined) return this.#probe.successor(this.#init, 0, null);
      seen.set(last.values, true);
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
      const isNew = seen.get(found.values) === undefined;
      if (isFirst || (isNew && isWithin(this.#problem, this.#probe, states, found))) return found;
    }
    return fallback;
  }
}

/** Returns the states of a walk that are known to satisfy the constraints. */
export function statesWithin({ states, end }: Walk): readonly TraceState[] {
  return end === "outside" ? states.slice(0, -1) : states;
}

/** Returns the sample with its values in the order of another problem's variables, which has the same ones. */
export function sampleFor({ program }: Problem, sample: Sample): Sample {
  const variables = program.variables.map((v) => v.name);
  const walks = sample.walks.map((walk) => {
    const order = variables.map((name) => walk.variables.indexOf(name));
    invariant(!order.includes(-1), "a sample has a value for each variable");
    return { ...walk, variables, states: walk.states.map((s) => ({ ...s, values: order.map((v) => s.values[v]) })) };
  });
  return { ...sample, walks };
}
