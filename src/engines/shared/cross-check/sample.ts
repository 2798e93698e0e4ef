import { invariant } from "../../../base/invariant.ts";
import { remember } from "../../../base/remember.ts";
import type { Problem } from "../../../core/ir/ir.ts";
import type { TraceState } from "../../../core/trace/trace.ts";
import { isUnsupported } from "../../../../encodings/tla/index.ts";
import { type Layer, NoAnswer, symbolicLayers } from "../../../../encodings/unrolling/symbolic-states.ts";
import { type Budget, tuning } from "../../../runtime/index.ts";
import { SolverUnavailable } from "../../../solver/index.ts";
import { Probe } from "./probe.ts";
import type { Walk } from "./probe-walk.ts";
import { Walker } from "./walker.ts";

/** Initial states that the solver supplies for a proof, if random choices find none. */
const suppliedInitialStates = 4;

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
  return sampleWith(new Walker(problem, new Probe(problem)).walks(length));
}

/** Returns the sample that consists of these walks. */
export const sampleWith = (walks: readonly Walk[]): Sample => ({
  walks,
  states: walks.reduce((sum, walk) => sum + walk.states.length, 0),
});

const samples = new WeakMap<Problem, Sample>();

/** Returns the sample without a bound. It is taken once for all claims about a problem. */
export const sampleOf: (problem: Problem) => Sample = remember(sampleBehaviours, samples);

/** Like `sampleOf`, but if random choices do not satisfy Init, the walks begin in initial states that the solver finds
 *  and the explicit evaluator confirms. `sampleOf` returns those walks from then on. */
export async function seededSampleOf(problem: Problem, budget: Budget): Promise<Sample> {
  const { init } = problem;
  if (init === null || sampleOf(problem).walks.length > 0) return sampleOf(problem);
  const probe = new Probe(problem);
  const prefixes = (await initialStatesOf(problem, budget))
    .filter((values) => probe.truth({ name: "Init", expr: init, span: init.span }, 0, values) === true)
    .map((values) => [{ values, action: null }]);
  const sample = sampleWith(new Walker(problem, probe).walks(Infinity, prefixes));
  samples.set(problem, sample);
  return sample;
}

/** Returns a few initial states of the symbolic encoding; none if the solver cannot tell. */
async function initialStatesOf(problem: Problem, budget: Budget): Promise<Layer["states"]> {
  const { suppliedSeconds } = tuning.crossCheck;
  try {
    const settings = { budget, querySeconds: suppliedSeconds };
    return (await symbolicLayers(problem, 0, suppliedInitialStates, settings)).at(0)?.states ?? [];
  } catch (error) {
    if (error instanceof NoAnswer || error instanceof SolverUnavailable || isUnsupported(error)) return [];
    throw error;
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
