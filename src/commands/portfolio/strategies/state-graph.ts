import type { GraphEdge, StateGraph, GraphPlaces } from "../../answer/index.ts";
import { sameState } from "../../../core/value/state-map.ts";
import { isCounterexample, type Verdict } from "../../../semantics/verdict/verdict.ts";
import { EvaluationError } from "../../../semantics/evaluator/index.ts";
import type { Problem } from "../../../core/ir/ir.ts";
import { actionText, type Trace, type TraceState, shorten } from "../../../core/trace/index.ts";
import { traverseGraph } from "../../../engines/shared/states/traverse-graph.ts";

const maxStates = 5_000;

/** Builds the state graph, and lays it out if it is small enough. */
export async function drawnGraph(problem: Problem, verdict: Verdict): Promise<StateGraph> {
  const graph = stateGraph(problem, verdict);
  const places = await placeStates(graph);
  return places === undefined ? graph : { ...graph, places };
}

/** Returns the first states within the constraints in breadth-first order and the steps between them, with the trace of
 *  `verdict` marked. A state whose steps cannot be evaluated has no outgoing edges. */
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
  const path = isCounterexample(verdict) ? indicesOf(verdict.trace, states) : [];
  const nodes = { variables: problem.program.variables.map((v) => v.name), states };
  return { states: nodes, initial: initialCount, edges: [...edges.values()], path, isWhole: states.length < maxStates };
}

/** Returns the graph nodes that the trace visits, in order. A lasso ends with the state that it returns to. */
function indicesOf({ states, loop }: Trace, nodes: readonly TraceState[]): readonly number[] {
  const path = loop === undefined ? states : [...states, states[loop]];
  return path.map(({ values }) => nodes.findIndex((node) => sameState(node.values, values))).filter((i) => i >= 0);
}

/** The limits of a readable drawing. */
const maxDrawnStates = 100;
const maxDrawnEdges = 400;

/** A state with more variables than this shows only its number. */
const maxLines = 8;
const maxCharacters = 34;

/** Estimated sizes of text, in pixels. */
const stateText = { characterWidth: 7.3, lineHeight: 16, horizontalPadding: 16, verticalPadding: 12 };
const labelText = { characterWidth: 6.6, height: 14 };

/** Computes a layered layout of a small graph, in pixels for a font size of 12; undefined if it is too large to
 *  read. */
async function placeStates({ states, edges }: StateGraph): Promise<GraphPlaces | undefined> {
  if (states.states.length > maxDrawnStates || edges.length > maxDrawnEdges) return undefined;
  const { graphlib, layout } = await import("@dagrejs/dagre");
  const graph = new graphlib.Graph();
  graph.setGraph({ nodesep: 24, ranksep: 48, marginx: 16, marginy: 16 });
  graph.setDefaultEdgeLabel(() => ({}));
  const texts = states.states.map(({ values }, i) =>
    values.length > maxLines
      ? [String(i + 1)]
      : values.map((value, v) => `${states.variables[v]} = ${shorten(value, maxCharacters)}`),
  );
  texts.forEach((lines, i) => {
    const { characterWidth, lineHeight, horizontalPadding, verticalPadding } = stateText;
    const width = horizontalPadding + characterWidth * Math.max(...lines.map((line) => line.length));
    graph.setNode(String(i), { width, height: verticalPadding + lineHeight * lines.length });
  });
  // one edge stands for all steps from one state to another
  const byEndpoints = new Map<string, GraphEdge>();
  for (const edge of edges) {
    const known = byEndpoints.get(`${edge.from} ${edge.to}`);
    byEndpoints.set(`${edge.from} ${edge.to}`, known ? { ...edge, label: `${known.label}, ${edge.label}` } : edge);
  }
  const merged = [...byEndpoints.values()].map((edge) => ({ ...edge, label: truncated(edge.label) }));
  for (const { from, to, label } of merged) {
    const width = labelText.characterWidth * label.length;
    graph.setEdge(String(from), String(to), { width, height: labelText.height, labelpos: "c" });
  }
  layout(graph);
  const { width = 0, height = 0 } = graph.graph();
  const boxes = texts.map((lines, i) => {
    const { x, y, width, height } = graph.node(String(i));
    return { x: Math.round(x), y: Math.round(y), width: Math.round(width), height: Math.round(height), lines };
  });
  const arrows = merged.map((edge) => {
    if (edge.from === edge.to) return selfLoop(edge, boxes[edge.from]);
    const { points, x = 0, y = 0 } = graph.edge(String(edge.from), String(edge.to));
    const rounded = points.map((p: { x: number; y: number }) => [Math.round(p.x), Math.round(p.y)] as const);
    return { ...edge, x, y, points: rounded };
  });
  return { width, height, states: boxes, edges: arrows };
}

const loopSize = { width: 18, halfHeight: 7, gap: 4 };

/** Draws a step from a state to itself at the right of its box. dagre leaves room there, but its line misses the box. */
function selfLoop(edge: GraphEdge, { x, y, width }: GraphPlaces["states"][number]): GraphPlaces["edges"][number] {
  const near = Math.round(x + width / 2);
  const [far, top, bottom] = [near + loopSize.width, y - loopSize.halfHeight, y + loopSize.halfHeight];
  const points = [
    [near, top],
    [far, top],
    [far, bottom],
    [near, bottom],
  ] as const;
  return { ...edge, x: far + loopSize.gap + (labelText.characterWidth * edge.label.length) / 2, y, points };
}

const truncated = (label: string): string =>
  label.length > maxCharacters ? `${label.slice(0, maxCharacters)}…` : label;
