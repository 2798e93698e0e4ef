import type { Moment } from "../../eval/explicit/index.ts";
import type { StateGraph } from "./state-graph.ts";

/** Reconstructs the level and the queue length that a single-threaded search had just after it expanded a state. This
 *  relies on the graph's nodes being numbered in the order of discovery and expansion. TLC evaluates temporal
 *  properties at that moment, so `TLCGet("queue") = 0` means that the search ends there. */
export class Moments {
  readonly #graph: StateGraph;
  /** For each node, the number of states that had been discovered just after it was expanded. */
  #discovered = new Int32Array(0);

  constructor(graph: StateGraph) {
    this.#graph = graph;
  }

  of(node: number): Required<Moment> {
    const { expanded } = this.#graph;
    return { level: this.#graph.levelOf(node), queue: this.#discoveredAfter(node) - Math.min(node + 1, expanded) };
  }

  #discoveredAfter(node: number): number {
    const graph = this.#graph;
    if (this.#discovered.length < graph.size) {
      const known = new Int32Array(graph.size);
      let discovered = graph.initial;
      for (let at = 0; at < known.length; at++) {
        for (let edge = graph.firstEdge(at); edge < graph.firstEdge(at + 1); edge++)
          discovered = Math.max(discovered, graph.targetOf(edge) + 1);
        known[at] = discovered;
      }
      this.#discovered = known;
    }
    return this.#discovered[node];
  }
}
