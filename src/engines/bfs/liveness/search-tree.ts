import { IntPages } from "../store/int-pages.ts";
import { type Product, spendOnVertex } from "./product.ts";
import { VertexSet } from "./vertex-set.ts";

export interface Vertex {
  readonly node: number;
  readonly state: number;
}

/** An edge of the state graph, with the vertex that it leaves. */
export interface Step extends Vertex {
  readonly edge: number;
}

/** The queue of a breadth-first search in a product. It keeps each vertex with the position of its parent. */
export class SearchTree {
  readonly #product: Product;
  readonly #seen: VertexSet;
  readonly #nodes = new IntPages();
  readonly #states = new IntPages();
  readonly #parents = new IntPages();
  readonly #edges = new IntPages();

  constructor(product: Product) {
    this.#product = product;
    this.#seen = new VertexSet(product.graph.size);
  }

  get size(): number {
    return this.#nodes.length;
  }

  get bytes(): number {
    return this.#seen.bytes + 4 * this.#nodes.bytes;
  }

  vertexAt(position: number): Vertex {
    return { node: this.#nodes.at(position), state: this.#states.at(position) };
  }

  /** Appends a vertex unless it has been seen. A root has no parent. */
  add(node: number, state: number, parent = -1, edge = -1): void {
    if (!this.#seen.add(node, state)) return;
    this.#nodes.push(node);
    this.#states.push(state);
    this.#parents.push(parent);
    this.#edges.push(edge);
  }

  /** Passes each successor of the vertex at a position to `visit`, until that returns true. The stuttering step comes
   *  last. */
  someSuccessor(position: number, visit: (node: number, state: number, edge: number) => boolean): boolean {
    const product = this.#product;
    const { node, state } = this.vertexAt(position);
    const [first, end] = [product.graph.firstEdge(node), product.graph.firstEdge(node + 1)];
    spendOnVertex(end - first);
    const all = first < end ? product.statesAfter(node, state) : null;
    for (let edge = first; edge < end; edge++)
      for (const next of all ?? product.statesOn(node, state, edge))
        if (visit(product.graph.targetOf(edge), next, edge)) return true;
    return false;
  }

  /** Returns the steps from a root to the vertex at a position. */
  stepsTo(position: number): Step[] {
    const steps: Step[] = [];
    for (let at = position; this.#parents.at(at) >= 0; at = this.#parents.at(at))
      steps.push({ ...this.vertexAt(this.#parents.at(at)), edge: this.#edges.at(at) });
    return steps.reverse();
  }
}
