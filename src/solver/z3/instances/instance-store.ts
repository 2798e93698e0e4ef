import { isNumeral, type Node } from "./kernel/formula-table.ts";
import type { Grounding } from "./kernel/grounding.ts";

/** The generations that the new parts of a formula get. */
interface Birth {
  readonly formulas: number;
  readonly terms: number;
}

/** The instances so far, and the generation of each node: about how many instances in a row it took to make it.
 *  Invariant: each quantifier that occurs negatively in an asserted formula has its witness. */
export class InstanceStore {
  readonly #grounding: Grounding;
  readonly #instances = new Map<Node, Map<Node, Node>>();
  readonly #skolemized = new Map<Node, Node>();
  readonly #generations = new Map<Node, number>();
  readonly #positive = new Set<Node>();
  readonly #negative = new Set<Node>();
  #size = 0;

  constructor(grounding: Grounding) {
    this.#grounding = grounding;
    this.#enter(grounding.query.formula, true, { formulas: 0, terms: 0 });
  }

  /** The number of instances. */
  get size(): number {
    return this.#size;
  }

  /** The number of nodes that were made. */
  get nodes(): number {
    return this.#generations.size;
  }

  /** Adds the instance, unless it is known. The terms of a heavy one count as young, and are tried late. */
  add(atom: Node, term: Node, weight: number): void {
    const known = this.#instances.getOrInsertComputed(atom, () => new Map());
    if (known.has(term)) return;
    const body = this.#grounding.instantiate(atom, term);
    known.set(term, body);
    this.#size++;
    const parents = Math.max(this.generationOf(atom), this.generationOf(term));
    this.#enter(body, true, { formulas: parents, terms: Math.max(weight, parents + 1) });
  }

  /** Returns the body for each term with which the atom was instantiated. */
  instancesOf(atom: Node): Iterable<readonly [term: Node, body: Node]> {
    return this.#instances.get(atom) ?? [];
  }

  /** Returns the body of the atom at its witness; undefined if it has none. */
  atWitness(atom: Node): Node | undefined {
    return this.#skolemized.get(atom);
  }

  generationOf(node: Node): number {
    const known = this.#generations.get(node);
    return known ?? Math.max(0, ...node.operands.map((operand) => this.generationOf(operand) + 1));
  }

  #enter(node: Node, isPositive: boolean, birth: Birth): void {
    const entered = isPositive ? this.#positive : this.#negative;
    if (entered.has(node)) return;
    entered.add(node);
    if (node.operator === "not") return this.#enter(node.operands[0], !isPositive, birth);
    if (node.operator === "and") return node.operands.forEach((operand) => this.#enter(operand, isPositive, birth));
    for (const operand of node.operands) {
      this.#enter(operand, true, birth);
      if (operand.sort === "Bool") this.#enter(operand, false, birth);
    }
    const generation = node.sort === "Bool" ? birth.formulas : birth.terms;
    this.#generations.getOrInsert(node, isNumeral(node) ? 0 : generation);
    if (isPositive || node.symbol?.role !== "quantifier") return;
    const body = this.#grounding.skolemize(node);
    this.#skolemized.set(node, body);
    this.#enter(body, false, { ...birth, formulas: Math.max(birth.formulas, birth.terms) });
  }
}
