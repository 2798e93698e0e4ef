import { noSpan } from "../../src/base/span.ts";
import type { Problem } from "../../src/core/ir/ir.ts";
import { chooseEncoding, type EncodingName } from "../index.ts";
import { type Answer, type SolverName, createSolver } from "../../src/solver/index.ts";
import {
  type Machine,
  type StateSym,
  type Step,
  decodeState,
  initialStep,
  nextStep,
  restrictions,
  stepFails,
} from "../tla/index.ts";
import { createMachine, mostComposites } from "./create-machine.ts";
import { equal } from "../tla/values/equal.ts";
import { rootContext } from "../tla/actions/step.ts";
import { type Term, not } from "../../src/solver/term/term-table.ts";
import type { Value } from "../../src/core/value/value.ts";
import { Budget } from "../../src/runtime/index.ts";
import { Assertions } from "./assertions.ts";
import { EncodingCutShort, watchEncoding } from "./watch-encoding.ts";

/** The states after exactly k steps, as the symbolic engine sees them. */
export interface Layer {
  readonly states: readonly (readonly Value[])[];
  /** More than the limit: `states` are some of them. */
  readonly truncated: boolean;
  /** Some state of this layer that is expanded cannot be evaluated, or leaves a variable unassigned. */
  readonly fails: boolean;
  readonly deadlocks: boolean;
}

export interface LayerSettings {
  readonly solver?: SolverName;
  readonly encoding?: EncodingName;
  /** Limit of the evaluator; default as in the search. */
  readonly composites?: number;
  /** See NOTE(rich records); default: none. */
  readonly richShapes?: ReadonlySet<string>;
  /** For the encoding and the solver together; default: none. */
  readonly budget?: Budget;
  /** The work of one query; default: no limit. */
  readonly querySeconds?: number;
}

/** Thrown when the solver cannot tell, or the budget is spent: then the states are not known. */
export class NoAnswer extends Error {}

/** All states that the symbolic engine finds after 0, 1, ..., `depth` steps, each layer by asking again and again for a
 *  state that was not yet named. States outside CONSTRAINT are listed and not expanded. A layer after one that fails is
 *  not looked at. Cost: a solver call for each state. */
export async function symbolicLayers(
  problem: Problem,
  depth: number,
  limit: number,
  settings: LayerSettings = {},
): Promise<readonly Layer[]> {
  const machine = createMachine(
    problem.program,
    chooseEncoding(settings.encoding ?? "auto", settings.solver ?? "auto"),
    {
      composites: settings.composites ?? mostComposites,
      richShapes: settings.richShapes ?? new Set(),
    },
  );
  const solver = await createSolver(settings.solver ?? "auto", machine.m.terms);
  const { budget = new Budget() } = settings;
  const check: Check = async (assumptions) => {
    const answer = await solver.check(assumptions, { budget, workSeconds: settings.querySeconds });
    if (answer.kind === "unknown") throw new NoAnswer(answer.reason);
    return answer;
  };
  const assertions = new Assertions(machine, solver);
  const layers: Layer[] = [];
  const watch = watchEncoding(machine, budget);
  try {
    if (problem.init === null || problem.next === null) return layers;
    let before: StateSym | null = null;
    let step: Step = initialStep(machine, problem.init);
    const failsIn = async (s: Step, inside: Term): Promise<boolean> => {
      return (await check([machine.m.terms.and(inside, stepFails(machine, s))])).kind === "sat";
    };
    assertions.assert(...step.inputs);
    if (await failsIn(step, machine.m.terms.all([]))) return layers;
    for (let k = 0; ; k++) {
      step = assertions.take(step);
      machine.levels.set(step.state, k + 1);
      const found = await enumerate(machine, step.state, limit, check);
      const inside = expanded(machine, problem, step.state, before);
      const following = k < depth ? nextStep(machine, problem.next, step.state) : null;
      if (following === null) {
        layers.push({ ...found, fails: false, deadlocks: false });
        return layers;
      }
      assertions.assert(...following.inputs);
      const fails = await failsIn(following, inside);
      const deadlocks = !fails && (await check([machine.m.terms.and(inside, not(following.enabled))])).kind === "sat";
      layers.push({ ...found, fails, deadlocks });
      if (fails) return layers;
      assertions.assert(inside);
      before = step.state;
      step = following;
    }
  } catch (error) {
    throw error instanceof EncodingCutShort ? new NoAnswer(error.limit) : error;
  } finally {
    watch.stop();
    solver.dispose();
  }
}

/** When a state is expanded: CONSTRAINT there, ACTION_CONSTRAINT on the step to it. */
export function expanded(machine: Machine, problem: Problem, state: StateSym, before: StateSym | null): Term {
  const all = [restrictions(machine, problem, state, null)];
  if (before !== null) all.push(restrictions(machine, problem, before, state));
  return machine.m.terms.all(all.flatMap(({ holds, targets }) => [...holds, ...targets.map((t) => not(t.term))]));
}

/** When a symbolic state is that concrete one. */
export function isState(machine: Machine, state: StateSym, values: readonly Value[]): Term {
  const { m } = machine;
  const cx = rootContext(machine, state, null);
  return m.terms.all(values.map((v, i) => equal(cx, state[i] ?? m.ground(v), m.ground(v), noSpan)));
}

type Check = (assumptions: readonly Term[]) => Promise<Exclude<Answer, { kind: "unknown" }>>;

async function enumerate(
  machine: Machine,
  state: StateSym,
  limit: number,
  check: Check,
): Promise<Pick<Layer, "states" | "truncated">> {
  const { m } = machine;
  const states: (readonly Value[])[] = [];
  const blocked: Term[] = [];
  for (;;) {
    const answer = await check(blocked);
    if (answer.kind !== "sat") return { states, truncated: false };
    if (states.length === limit) return { states, truncated: true };
    const { values } = decodeState(m, state, null, answer.model);
    states.push(values);
    blocked.push(not(isState(machine, state, values)));
  }
}
