import { remember } from "../../base/remember.ts";
import { spend, ticks } from "../../runtime/index.ts";
import type { Slot } from "../../../encodings/finite-domains/domains.ts";
import { NodeTable, ONE, ZERO } from "./node-table.ts";
import { missing, PairMap } from "./pair-map.ts";
import type { Relation, Relations } from "./relations.ts";

/** A state as the index of a label for each slot, by its id. Slots without a level may be missing. */
export type Vector = readonly number[];

/** Stands for all states, where an operation can be confined to a set. */
export const anywhere = -2;

export interface Diagram {
  readonly sets: StateSets;
  readonly root: number;
}

/** Sets of states, as quasi-reduced diagrams: every path to ONE has a node for each position of the order.
 *  To free dead nodes and caches, `copy` the live set into a new instance. */
export class StateSets {
  readonly nodes = new NodeTable();
  readonly relations: Relations;
  readonly order: readonly Slot[];
  readonly #unions = new PairMap();
  readonly #differences = new PairMap();
  readonly #intersections = new PairMap();
  readonly #images = new PairMap();

  constructor(relations: Relations) {
    this.relations = relations;
    this.order = relations.order;
  }

  get bytes(): number {
    const caches = this.#unions.bytes + this.#differences.bytes + this.#intersections.bytes + this.#images.bytes;
    return this.nodes.bytes + caches + this.relations.bytes;
  }

  of(vectors: readonly Vector[], position = 0): number {
    if (vectors.length === 0) return ZERO;
    if (position === this.order.length) return ONE;
    spend(vectors.length * ticks.element);
    const { id, labels } = this.order[position];
    const groups = Map.groupBy(vectors, (vector) => vector[id] ?? 0);
    return this.nodes.make(position, labels.length, (value) => this.of(groups.get(value) ?? [], position + 1));
  }

  /** Copies a set from an instance whose order is a subsequence of this one's, and whose slots may have fewer labels. */
  copy({ sets: { nodes, order }, root }: Diagram): number {
    const copies = new PairMap();
    const visit = (node: number, position: number): number => {
      if (node === ZERO || position === this.order.length) return node;
      const known = copies.get(node, position);
      if (known !== missing) return known;
      const slot = this.order[position];
      const isNew = node === ONE || order[nodes.level(node)] !== slot;
      const base = this.nodes.open(slot.labels.length);
      for (let value = 0; value < (isNew ? 1 : nodes.arity(node)); value++)
        this.nodes.put(base + value, visit(isNew ? node : nodes.child(node, value), position + 1));
      return copies.set(node, position, this.nodes.close(position, base));
    };
    return visit(root, 0);
  }

  has(root: number, vector: Vector): boolean {
    return this.order.reduce((node, { id }) => node && this.nodes.child(node, vector[id] ?? 0), root) === ONE;
  }

  union(a: number, b: number): number {
    if (a > b) return this.union(b, a);
    if (a === ZERO || a === b) return b;
    const known = this.#unions.get(a, b);
    if (known !== missing) return known;
    const { nodes } = this;
    const arity = nodes.arity(a);
    const base = nodes.open(arity);
    for (let value = 0; value < arity; value++)
      nodes.put(base + value, this.union(nodes.child(a, value), nodes.child(b, value)));
    return this.#unions.set(a, b, nodes.closeLike(a, base));
  }

  minus(a: number, b: number): number {
    if (a === ZERO || a === b) return ZERO;
    if (b === ZERO) return a;
    const known = this.#differences.get(a, b);
    if (known !== missing) return known;
    const { nodes } = this;
    const childOf = (value: number): number => this.minus(nodes.child(a, value), nodes.child(b, value));
    return this.#differences.set(a, b, nodes.make(nodes.level(a), nodes.arity(a), childOf));
  }

  /** `b` may be `anywhere`. */
  intersection(a: number, b: number): number {
    if (a === ZERO || a === b || b === anywhere) return a;
    if (b === ZERO) return ZERO;
    const known = this.#intersections.get(a, b);
    if (known !== missing) return known;
    const { nodes } = this;
    const arity = nodes.arity(a);
    const base = nodes.open(arity);
    for (let value = 0; value < arity; value++)
      nodes.put(base + value, this.intersection(nodes.child(a, value), nodes.child(b, value)));
    return this.#intersections.set(a, b, nodes.closeLike(a, base));
  }

  /** Returns the child of a node, which may be ZERO or `anywhere`. */
  below(node: number, value: number): number {
    return node === ZERO || node === anywhere ? node : this.nodes.child(node, value);
  }

  /** Returns the successors of a set. Precondition: the relation does not begin above the node. */
  image(node: number, relation: Relation): number {
    if (node === ZERO || relation.formula === ZERO) return ZERO;
    if (relation.formula === ONE) return node;
    const known = this.#images.get(node, relation.formula);
    if (known !== missing) return known;
    const { nodes } = this;
    const position = nodes.level(node);
    const arity = nodes.arity(node);
    const base = nodes.open(arity);
    for (let from = 0; from < arity; from++) {
      const child = nodes.child(node, from);
      if (child === ZERO) continue;
      if (relation.position > position) nodes.put(base + from, this.image(child, relation));
      else
        for (const { value, rest } of this.relations.moves(relation, position, from))
          nodes.put(base + value, this.union(nodes.at(base + value), this.image(child, rest)));
    }
    return this.#images.set(node, relation.formula, nodes.closeLike(node, base));
  }

  /** Returns the nodes of a set that is not empty, by position; the last list holds ONE. */
  readonly nodesOf = remember((root: number): readonly (readonly number[])[] => {
    const layers = [[root]];
    for (const position of this.order.keys()) {
      const below = new Set<number>();
      for (const node of layers[position])
        for (let value = 0; value < this.nodes.arity(node); value++) below.add(this.nodes.child(node, value));
      below.delete(ZERO);
      spend(below.size * ticks.diagramNode);
      layers.push([...below]);
    }
    return layers;
  });

  /** Whether some state of a set that is not empty has a successor. It skips the nodes above the relation. */
  enables(root: number, relation: Relation): boolean {
    return this.nodesOf(root)[relation.position].some((node) => this.image(node, relation) !== ZERO);
  }

  readonly count: (node: number) => bigint = remember((node: number) => {
    if (node === ZERO || node === ONE) return BigInt(node);
    spend(ticks.diagramNode);
    let sum = 0n;
    for (let value = 0; value < this.nodes.arity(node); value++) sum += this.count(this.nodes.child(node, value));
    return sum;
  });

  /** Draws a state uniformly from a set that is not empty. `random` returns numbers in [0, 1). */
  draw(root: number, random: () => number): Vector {
    spend(this.order.length * ticks.diagramNode);
    const vector: number[] = [];
    let node = root;
    for (const { id } of this.order) {
      let index = (this.count(node) * BigInt(Math.floor(random() * 2 ** 32))) >> 32n;
      let value = -1;
      while (index >= 0n) index -= this.count(this.nodes.child(node, ++value));
      vector[id] = value;
      node = this.nodes.child(node, value);
    }
    return vector;
  }
}
