import { type Budget, spend, ticks } from "../../../runtime/index.ts";
import type { Conditions, Strong } from "../../../semantics/temporal/conditions.ts";
import { IntList } from "../../../base/int-list.ts";
import type { Product } from "./product.ts";
import type { Tableau } from "../../../semantics/temporal/tableau.ts";
import type { Valuation } from "./valuation.ts";

/** What a cycle of the product has to satisfy: the conditions, and that the automaton keeps its promises. */
export interface Acceptance {
  readonly product: Product;
  readonly conditions: Conditions;
  readonly tableau: Tableau;
  readonly valuation: Valuation;
}

/** Whether the edge is one that a cycle may take: all that has to be true from some place on is true there. */
export function isPersistent({ product, conditions, valuation }: Acceptance, vertex: number, edge: number): boolean {
  spend(ticks.edge);
  const { persistent } = conditions;
  for (let i = 0; i < persistent.length; i++)
    if (!valuation.holds(persistent[i], product.nodeOf(vertex), product.stepOf(edge))) return false;
  return true;
}

/** A vertex whose step, or an edge which a cycle needs. */
export type Requirement = (vertex: number, edge: number) => boolean;

/** What a cycle must contain, whatever else it does: one edge of each kind. */
export function requirementsOf({ product, conditions, tableau, valuation }: Acceptance): readonly Requirement[] {
  return [
    ...tableau.promises.map(
      (promise): Requirement =>
        (vertex) =>
          !tableau.owes(product.demandsOf(vertex), promise),
    ),
    ...conditions.recurring.map(
      (f): Requirement =>
        (vertex, edge) =>
          valuation.holds(f, product.nodeOf(vertex), product.stepOf(edge)),
    ),
  ];
}

export function isEnabled({ product, valuation }: Acceptance, strong: Strong, vertex: number): boolean {
  return valuation.holds(strong.enabled, product.nodeOf(vertex), null);
}

export function isTaken({ product, valuation }: Acceptance, strong: Strong, vertex: number, edge: number): boolean {
  return valuation.holds(strong.taken, product.nodeOf(vertex), product.stepOf(edge));
}

/** Finds the maximal strongly connected parts of the product in which some cycle satisfies everything: Tarjan's
 *  algorithm, and for strong fairness again without the states in which an action is enabled that the component never
 *  takes (Emerson and Lei, SCP 8, 1987). */
export class FairComponents {
  /** The component of each vertex that is in an accepted one, from 1; 0 for the others. */
  readonly componentOf: Int32Array;
  /** Accepted components. */
  count = 0;
  readonly #acceptance: Acceptance;
  readonly #requirements: readonly Requirement[];
  readonly #budget: Budget;
  readonly #region: Int32Array; // -1: removed
  readonly #index: Int32Array; // of Tarjan's algorithm; 0: not visited
  readonly #low: Int32Array;
  readonly #member: Int32Array; // the component under examination that the vertex is in
  readonly #open: { readonly vertices: Int32Array; readonly region: number }[] = [];
  #maxCount = 0x3fffffff;
  #regions = 0;
  #members = 0;
  #visited = 0;
  readonly #stack = new IntList();
  /** The vertices before the current one in the depth-first search, each with its next edge. */
  readonly #path = new IntList();
  readonly #alone = new Int32Array(1);
  readonly #firstEdges: Int32Array;
  readonly #targets: Int32Array;
  /** Whether a cycle may take every edge. */
  readonly #isUnrestricted: boolean;

  constructor(acceptance: Acceptance, budget: Budget) {
    const { product, conditions, tableau } = acceptance;
    const { size } = product;
    this.#firstEdges = product.firstEdges;
    this.#targets = product.targets;
    this.#isUnrestricted = conditions.persistent.length === 0;
    this.#acceptance = acceptance;
    this.#requirements = requirementsOf(acceptance);
    this.#budget = budget;
    this.componentOf = new Int32Array(size);
    this.#region = new Int32Array(size);
    this.#index = new Int32Array(size);
    this.#low = new Int32Array(size);
    this.#member = new Int32Array(size);
    // with persistent conditions the search must visit them, since it reports the atoms that have no value
    const isTransient = tableau.transientStates();
    if (this.#isUnrestricted && isTransient.includes(1))
      for (let vertex = 0; vertex < size; vertex++) this.#region[vertex] = -isTransient[product.demandsOf(vertex)];
  }

  /** Whether there is an accepted component. Unlike `run`, it stops at the first. */
  hasAny(): boolean {
    this.#maxCount = 1;
    this.run();
    return this.count > 0;
  }

  run(): void {
    const { size } = this.#acceptance.product;
    for (let vertex = 0; vertex < size; vertex++) this.#visit(vertex, 0);
    for (let work = this.#open.pop(); work !== undefined; work = this.#open.pop())
      for (const vertex of work.vertices) this.#visit(vertex, work.region);
  }

  #visit(vertex: number, region: number): void {
    if (this.count >= this.#maxCount) return;
    if (this.#region[vertex] === region && this.#index[vertex] === 0) this.#components(vertex, region);
  }

  /** Tarjan's algorithm from one vertex, within its region and along edges that a cycle may take. */
  #components(root: number, region: number): void {
    const acceptance = this.#acceptance;
    const firstEdges = this.#firstEdges;
    const targets = this.#targets;
    const isUnrestricted = this.#isUnrestricted;
    const index = this.#index;
    const low = this.#low;
    const regions = this.#region;
    const path = this.#path;
    let vertex = root;
    let edge = this.#enter(root);
    for (;;) {
      const end = firstEdges[vertex + 1];
      let child = -1;
      for (; edge < end && child < 0; edge++) {
        const target = targets[edge];
        if (low[target] === done || regions[target] !== region) continue;
        if (!isUnrestricted && !isPersistent(acceptance, vertex, edge)) continue;
        if (index[target] === 0) child = target;
        else if (index[target] < low[vertex]) low[vertex] = index[target];
      }
      if (child >= 0) {
        path.push(vertex);
        path.push(edge);
        edge = this.#enter((vertex = child));
        continue;
      }
      const reached = low[vertex];
      if (reached === index[vertex]) this.#close(vertex);
      if (path.length === 0 || this.count >= this.#maxCount) return;
      edge = path.at(--path.length);
      vertex = path.at(--path.length);
      if (reached < low[vertex]) low[vertex] = reached;
    }
  }

  /** Returns the first edge of the vertex. */
  #enter(vertex: number): number {
    this.#index[vertex] = this.#low[vertex] = ++this.#visited;
    this.#stack.push(vertex);
    if (this.#visited % 65_536 === 0) this.#budget.check(0);
    const first = this.#firstEdges[vertex];
    spend(ticks.edge + (this.#firstEdges[vertex + 1] - first) * ticks.element);
    return first;
  }

  /** Takes the component of `root` from the stack and examines it. */
  #close(root: number): void {
    const stack = this.#stack;
    const id = ++this.#members;
    let from = stack.length;
    for (let vertex = -1; vertex !== root; ) {
      vertex = stack.at(--from);
      this.#low[vertex] = done;
      this.#member[vertex] = id;
    }
    this.#alone[0] = root; // most components are single vertices, and no memory is made for them
    const vertices = from === stack.length - 1 ? this.#alone : stack.words().subarray(from);
    stack.length = from;
    if (!this.#hasEdge(vertices, anyEdge)) return;
    const requirements = this.#requirements;
    for (let i = 0; i < requirements.length; i++) if (!this.#hasEdge(vertices, requirements[i])) return;
    this.#examineStrongFairness(vertices);
  }

  #examineStrongFairness(vertices: Int32Array): void {
    const acceptance = this.#acceptance;
    const starved = acceptance.conditions.strong.filter(
      (s) =>
        vertices.some((v) => isEnabled(acceptance, s, v)) &&
        !this.#hasEdge(vertices, (v, e) => isTaken(acceptance, s, v, e)),
    );
    if (starved.length === 0) {
      this.count++;
      for (const vertex of vertices) this.componentOf[vertex] = this.count;
      return;
    }
    const region = ++this.#regions;
    const kept = vertices.filter((v) => !starved.some((s) => isEnabled(acceptance, s, v)));
    for (const vertex of vertices) this.#region[vertex] = -1;
    for (const vertex of kept) {
      this.#region[vertex] = region;
      this.#index[vertex] = this.#low[vertex] = 0;
    }
    if (kept.length > 0) this.#open.push({ vertices: kept, region });
  }

  /** Whether an edge inside of the component that is under examination is as required. */
  #hasEdge(vertices: Int32Array, required: Requirement): boolean {
    const targets = this.#targets;
    const member = this.#member;
    const isAlone = vertices.length === 1;
    for (let i = 0; i < vertices.length; i++) {
      const vertex = vertices[i];
      for (let edge = this.#firstEdges[vertex], end = this.#firstEdges[vertex + 1]; edge < end; edge++) {
        if (isAlone ? targets[edge] !== vertex : member[targets[edge]] !== member[vertex]) continue;
        if (isPersistent(this.#acceptance, vertex, edge) && required(vertex, edge)) return true;
      }
    }
    return false;
  }
}

const anyEdge: Requirement = () => true;

/** The `low` of a vertex whose component is known: greater than every index, so it leaves others as they are. */
const done = 0x7fffffff;
