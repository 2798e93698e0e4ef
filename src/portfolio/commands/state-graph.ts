import type { GraphEdge, StateGraph } from "../../answer/index.ts";
import { StateMap } from "../../core/value/state-map.ts";
import { isCounterexample, type Verdict } from "../../eval/verdict/verdict.ts";
import { createEvaluator, EvaluationError, truthOf } from "../../eval/explicit/index.ts";
import { checksOf } from "../../core/ir/checks-of.ts";
import type { Problem } from "../../core/ir/ir.ts";
import { actionText, type Trace, type TraceState } from "../../core/trace/index.ts";
import type { Value } from "../../core/value/index.ts";

/** States that a graph has at most. */
const mostStates = 5_000;

/** The states within the constraints and the steps between them, breadth first, with the way of `verdict` marked. Of a
 *  model with more states than a graph can hold it has the first ones. A state whose steps cannot be evaluated has none. */
export function stateGraph(problem: Problem, verdict: Verdict): StateGraph {
  const { program, init, next } = problem;
  const evaluator = createEvaluator(program);
  const within = (state: readonly Value[], after: readonly Value[] | null): boolean =>
    checksOf(problem, "restriction", after === null ? "state" : "step").every(
      (check) => truthOf(evaluator, check, state, after) === true,
    );
  const states: TraceState[] = [];
  const indices = new StateMap<number>();
  const enter = ({ values }: TraceState): number | null => {
    const known = indices.get(values);
    if (known !== undefined) return known;
    if (states.length === mostStates || !within(values, null)) return null;
    indices.set(values, states.length);
    return states.push({ values, action: null }) - 1;
  };
  for (const state of init === null ? [] : listed(() => evaluator.initialStates(init))) enter(state);
  const initial = states.length;
  const edges: GraphEdge[] = [];
  for (let from = 0; from < states.length; from++) {
    const { values } = states[from];
    const known = new Set<string>(); // one step may be found in several ways
    for (const successor of next === null ? [] : listed(() => evaluator.successors(next, values))) {
      const to = within(values, successor.values) ? enter(successor) : null;
      if (to === null) continue;
      const label = successor.action === null ? "" : actionText(successor.action);
      const key = `${to} ${label}`;
      if (!known.has(key)) edges.push({ from, to, label });
      known.add(key);
    }
  }
  return {
    states: { variables: program.variables.map((v) => v.name), states },
    initial,
    edges,
    path: isCounterexample(verdict) ? indicesOf(verdict.trace, indices) : [],
    isWhole: states.length < mostStates,
  };
}

function listed(list: () => readonly TraceState[]): readonly TraceState[] {
  try {
    return list();
  } catch (error) {
    if (error instanceof EvaluationError) return [];
    throw error;
  }
}

function indicesOf({ states, loop }: Trace, indices: StateMap<number>): readonly number[] {
  const way = loop === undefined ? states : [...states, states[loop]];
  return way.flatMap(({ values }) => indices.get(values) ?? []);
}
