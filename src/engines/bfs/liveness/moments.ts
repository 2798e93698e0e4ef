import type { Moment } from "../../../semantics/evaluator/index.ts";
import type { StateGraph } from "../store/state-graph.ts";

/** Reconstructs the level and the queue length that a single-threaded search had just after it expanded a state. TLC
 *  evaluates temporal properties at that moment, so `TLCGet("queue") = 0` means that the search ends there.
 *
 *  This relies on the graph's nodes being numbered in the order of discovery and expansion. */
export class Moments {
  readonly #graph: StateGraph;
  /** For each node, the number of states that had been discovered just after it was expanded. */
  #discovered = new Int32Array(0);

  constructor(graph: StateGraph) {
    this.#graph = graph;
  }

  /** Returns the statistics after the node was expanded. The queue holds the discovered states that are not expanded
   *  yet. */
  of(node: number): Required<Moment> {
    const { expanded, moments } = this.#graph;
    if (moments !== null) return moments[node];
    return { level: this.#graph.levelOf(node), queue: this.#discoveredAfter(node) - Math.min(node + 1, expanded) };
  }

  /** Returns the number of discovered states, which is one more than the highest target of any edge so far. */
  #discoveredAfter(node: number): number {
    const graph = this.#graph;
    if (this.#discovered.length < graph.size) {
      const counts = new Int32Array(graph.size);
      let discovered = graph.initial;
      for (let source = 0; source < counts.length; source++) {
        for (let edge = graph.firstEdge(source); edge < graph.firstEdge(source + 1); edge++)
          discovered = Math.max(discovered, graph.targetOf(edge) + 1);
        counts[source] = discovered;
      }
      this.#discovered = counts;
    }
    return this.#discovered[node];
  }
}
