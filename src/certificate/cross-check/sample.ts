import { invariant } from "../../base/invariant.ts";
import { remember } from "../../base/remember.ts";
import { EvaluationError } from "../../eval/explicit/index.ts";
import { checksOf } from "../../core/ir/checks-of.ts";
import type { Expr, Problem } from "../../core/ir/ir.ts";
import { splitNext } from "../../core/ir/split-next.ts";
import type { Trace, TraceState } from "../../core/trace/trace.ts";
import { StateMap } from "../../core/value/state-map.ts";
import { tuning } from "../../runtime/index.ts";
import { Probe } from "./probe.ts";

/** A behaviour from an initial state. As in TLC, only its last state and step may be outside the constraints. */
export interface Walk extends Trace {
  /** "open": it could go on, or that is not known. "outside": the last state or step is not known to satisfy the
   *  constraints. An error: evaluating Next in the last state fails, or Init where there are no states. */
  readonly end: "open" | "outside" | "deadlock" | EvaluationError;
}

/** Real behaviours of a problem. */
export interface Sample {
  readonly walks: readonly Walk[];
  /** States in all walks, repetitions included. */
  readonly states: number;
}

/** Returns random walks of up to `length` steps that prefer rarely taken actions and new states. They depend on Init,
 *  Next and the constraints only, and are the same in every run. */
export function sampleBehaviours(problem: Problem, length = Infinity): Sample {
  const { init, next } = problem;
  if (init === null || next === null) return { walks: [], states: 0 };
  const walker = new Walker(problem, init, next);
  const walks: Walk[] = [];
  for (let left: number = tuning.crossCheck.states; left > 0; ) {
    const walk = walker.walk(Math.min(length, tuning.crossCheck.length));
    left -= Math.max(minWalkCost, walk.states.length);
    if (walk.states.length > 0 || walk.end instanceof EvaluationError) walks.push(walk);
  }
  return { walks, states: walks.reduce((sum, walk) => sum + walk.states.length, 0) };
}

/** The sample without a bound, taken once for all claims about a problem. */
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
    const variables = this.#problem.program.variables.map((v) => v.name);
    const states: TraceState[] = [];
    const ended = (end: Walk["end"]): Walk => ({ variables, states, end });
    const seen = new StateMap<true>();
    let found = this.#probe.successor(this.#init, 0, null);
    for (;;) {
      if (found === undefined) return ended("open");
      if (found === null) return ended("deadlock");
      if (found instanceof EvaluationError) return ended(found);
      const isWithin = this.#isWithin(states, found);
      states.push(found);
      seen.set(found.values, true);
      if (!isWithin) return ended("outside");
      if (states.length > length || states.length - seen.size >= maxRevisits) return ended("open");
      found = this.#step(states, seen);
    }
  }

  /** Tries the actions, rarely taken ones first, until one leads to a new state from which the walk can go on. */
  #step(states: readonly TraceState[], seen: StateMap<true>): ReturnType<Probe["successor"]> {
    const { sampler } = this.#probe;
    const ranked = this.#actions.map((action) => ({ action, rank: sampler.below(1000 * (action.taken + 1)) }));
    let fallback: TraceState | null | undefined = null;
    for (const { action } of ranked.sort((a, b) => a.rank - b.rank)) {
      const found = this.#probe.successor(action.expr, states.length, states[states.length - 1].values);
      if (found instanceof EvaluationError) return found;
      if (found === null) continue;
      fallback ??= found;
      if (found === undefined) continue;
      const isFirst = action.taken++ === 0;
      if (isFirst || (seen.get(found.values) === undefined && this.#isWithin(states, found))) return found;
    }
    return fallback;
  }

  #isWithin(states: readonly TraceState[], { values }: TraceState): boolean {
    const before = states.at(-1);
    return checksOf(this.#problem, "restriction").every((check) =>
      check.about === "step"
        ? before === undefined || this.#probe.truth(check, states.length, before.values, values) === true
        : this.#probe.truth(check, states.length + 1, values) === true,
    );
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
