import type { GraphEdge, GraphPlaces, StateGraph } from "../../answer/index.ts";
import { shorten } from "../../core/trace/index.ts";

/** The limits of a readable drawing. */
const maxStates = 100;
const maxEdges = 400;

/** A state with more variables than this shows only its number. */
const maxLines = 8;
const maxCharacters = 34;

/** Estimated sizes of text, in pixels. */
const stateText = { characterWidth: 7.3, lineHeight: 16, horizontalPadding: 16, verticalPadding: 12 };
const labelText = { characterWidth: 6.6, height: 14 };

/**
 * Computes a layered layout of a small graph, in pixels for a font size of 12; undefined if it is too large to read.
 */
export async function placeStates({ states, edges }: StateGraph): Promise<GraphPlaces | undefined> {
  if (states.states.length > maxStates || edges.length > maxEdges) return undefined;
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
  const merged = mergeParallelEdges(edges);
  for (const { from, to, label } of merged) {
    const width = labelText.characterWidth * label.length;
    graph.setEdge(String(from), String(to), { width, height: labelText.height, labelpos: "c" });
  }
  layout(graph);
  const { width = 0, height = 0 } = graph.graph();
  return {
    width,
    height,
    states: texts.map((lines, i) => ({ ...rectangle(graph.node(String(i))), lines })),
    edges: merged.map((edge) => {
      const { points, x = 0, y = 0 } = graph.edge(String(edge.from), String(edge.to));
      return {
        ...edge,
        x,
        y,
        points: points.map((p: { x: number; y: number }) => [Math.round(p.x), Math.round(p.y)] as const),
      };
    }),
  };
}

/** Merges all steps from one state to another into one edge. */
function mergeParallelEdges(edges: readonly GraphEdge[]): readonly GraphEdge[] {
  const byEndpoints = new Map<string, GraphEdge>();
  for (const edge of edges) {
    const key = `${edge.from} ${edge.to}`;
    const known = byEndpoints.get(key);
    byEndpoints.set(key, known === undefined ? edge : { ...edge, label: `${known.label}, ${edge.label}` });
  }
  return [...byEndpoints.values()].map((edge) => ({ ...edge, label: truncateLabel(edge.label) }));
}

const truncateLabel = (label: string): string =>
  label.length <= maxCharacters ? label : `${label.slice(0, maxCharacters)}…`;

/** Rounds the center and the size of a node. */
function rectangle({ x, y, width, height }: { x: number; y: number; width: number; height: number }) {
  return { x: Math.round(x), y: Math.round(y), width: Math.round(width), height: Math.round(height) };
}
