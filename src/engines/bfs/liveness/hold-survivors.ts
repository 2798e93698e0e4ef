// Tarjan's algorithm visits the edges in no order, so it cannot work on files. Sweeps in the order of the nodes can, and
// they *trim* the vertices without a successor or without a predecessor. In most graphs a few percent survive.
import { spend, tuning } from "../../../runtime/index.ts";
import type { StateGraph } from "../store/state-graph.ts";
import { type Pace, stretch } from "./pace.ts";
import { VertexSet } from "./vertex-set.ts";

/** The vertices that may still lie on a fair cycle. Each is a node, and a *lane*: the index of a tableau state. */
export interface OpenVertices {
  readonly graph: StateGraph;
  readonly lanes: number;
  isOpen(node: number, lane: number): boolean;
  /** Calls `visit` with each other open vertex to which a fair cycle may go from this one. */
  visitSuccessors(node: number, lane: number, visit: (node: number, lane: number) => void): void;
  /** Takes a vertex that shares no cycle with another. */
  closeAlone(node: number, lane: number): void;
  /** Whether those vertices have answered the question. */
  isAnswered(): boolean;
}

/** The memory of Tarjan's stacks for a vertex, at worst. */
const stackBytes = 24;

/** Trims the open vertices until they fit in memory or few go, and holds their edges. Throws LimitReached and AtomFails. */
export async function holdSurvivors(open: OpenVertices, pace: Pace): Promise<void> {
  const { graph } = open;
  let bytes = 0;
  for (let before = Infinity; ;) {
    const { vertices, edges } = await trim(open, pace);
    if (open.isAnswered()) return;
    bytes = graph.steps.bytesToHold(edges);
    if (bytes + stackBytes * vertices <= pace.room() || vertices >= (1 - tuning.bfs.minTrimmed) * before) break;
    before = vertices;
  }
  pace.check(bytes);
  let held = -1;
  await sweep(open, "forward", pace, (node) => {
    if (node > held) graph.steps.hold(graph.firstEdge(node), graph.firstEdge(node + 1));
    held = node;
  });
}

/** Sweeps in each direction, and returns the number of survivors, and at least that of their edges. */
async function trim(open: OpenVertices, pace: Pace): Promise<{ readonly vertices: number; readonly edges: number }> {
  const { graph } = open;
  /** The vertices with a predecessor that was open when a sweep passed it. */
  const entered = new VertexSet(graph.size);
  let [source, successors, vertices, edges] = [0, 0, 0, 0];
  const enterEarlier = (node: number, lane: number): void => {
    successors++;
    if (node <= source) entered.add(node, lane);
  };
  await sweep(open, "backward", pace, (node, lane) => {
    source = node;
    successors = 0;
    open.visitSuccessors(node, lane, enterEarlier);
    if (successors === 0) open.closeAlone(node, lane);
  });
  const enter = (node: number, lane: number): void => void entered.add(node, lane);
  await sweep(open, "forward", pace, (node, lane) => {
    if (!entered.has(node, lane)) return open.closeAlone(node, lane);
    open.visitSuccessors(node, lane, enter);
    vertices++;
    edges += graph.firstEdge(node + 1) - graph.firstEdge(node);
  });
  return { vertices, edges: Math.min(edges, graph.edges) };
}

async function sweep(
  open: OpenVertices,
  direction: "forward" | "backward",
  pace: Pace,
  visit: (node: number, lane: number) => void,
): Promise<void> {
  const { size } = open.graph;
  const visitBetween = (from: number, to: number): void => {
    spend((to - from) * open.lanes);
    for (let i = from; i < to; i++) {
      const node = direction === "forward" ? i : size - 1 - i;
      for (let lane = 0; lane < open.lanes; lane++) if (open.isOpen(node, lane)) visit(node, lane);
    }
  };
  for (let from = 0; from < size && !open.isAnswered(); from += stretch) {
    visitBetween(from, Math.min(size, from + stretch));
    if (pace.isDue()) await pace.pause(0);
  }
}
