import type { GraphEdge, StateGraph } from "../../answer/index.ts";
import { sameState } from "../../core/value/state-map.ts";
import { isCounterexample, type Verdict } from "../../eval/verdict/verdict.ts";
import { EvaluationError } from "../../eval/explicit/index.ts";
import type { Problem } from "../../core/ir/ir.ts";
import { actionText, type Trace, type TraceState } from "../../core/trace/index.ts";
import { traverseGraph } from "../../search/traverse-graph.ts";

const maxStates = 5_000;

/**
 * Returns the first states within the constraints in breadth-first order and the steps between them, with the trace of
 * `verdict` marked. A state whose steps cannot be evaluated has no outgoing edges.
 */
export function stateGraph(problem: Problem, verdict: Verdict): StateGraph {
  const states: TraceState[] = [];
  const edges = new Map<string, GraphEdge>(); // the evaluator may repeat a step
  let initialCount = 0;
  for (const { source, arrivals } of traverseGraph(problem)) {
    if (source?.index === maxStates) break;
    try {
      for (const { values, action, index: to, status } of arrivals) {
        if (status === "excluded" || to >= maxStates) continue;
        if (status === "new") states.push({ values, action: null });
        const label = action === null ? "" : actionText(action);
        if (source === null) initialCount = states.length;
        else edges.set(`${source.index} ${to} ${label}`, { from: source.index, to, label });
      }
    } catch (error) {
      if (!(error instanceof EvaluationError)) throw error;
    }
  }
  return {
    states: { variables: problem.program.variables.map((v) => v.name), states },
    initial: initialCount,
    edges: [...edges.values()],
    path: isCounterexample(verdict) ? indicesOf(verdict.trace, states) : [],
    isWhole: states.length < maxStates,
  };
}

/** Returns the graph nodes that the trace visits, in order. A lasso ends with the state that it returns to. */
function indicesOf({ states, loop }: Trace, nodes: readonly TraceState[]): readonly number[] {
  const path = loop === undefined ? states : [...states, states[loop]];
  return path.map(({ values }) => nodes.findIndex((node) => sameState(node.values, values))).filter((i) => i >= 0);
}
