import type { InstanceStore } from "./instance-store.ts";
import type { FunctionSymbol, Node } from "./kernel/formula-table.ts";
import type { Grounding } from "./kernel/grounding.ts";
import { result, type ValueFlow } from "./value-flow.ts";

/** The oldest term for each value. */
type Terms = Map<number, Node>;

/** The relevant applications of one function. */
interface Graph {
  readonly results: Map<number | string, number>;
  /** For the result, and then for each argument. */
  readonly columns: readonly Terms[];
}

/** A value from Z3 takes as long as this many evaluations of a node. */
const visitsPerValue = 100;

const noTerms: ReadonlyMap<number, Node> = new Map();

/**
 * The part of Z3's model that makes the query true. Of a true disjunction it has one disjunct, so it leaves out the
 * cases that the model does not take, with all instances that were made for them. A value is a number as in
 * `GroundSolver.valueOf`, and NaN where this part does not determine it.
 */
export class PartialModel {
  /** The relevant quantifiers that are true. */
  readonly universals: Node[] = [];
  /** The work on this model, in evaluations of a node. */
  visits = 0;
  readonly #grounding: Grounding;
  readonly #store: InstanceStore;
  readonly #flow: ValueFlow;
  readonly #values = new Map<Node, number>();
  readonly #relevant = new Set<Node>();
  readonly #graphs = new Map<FunctionSymbol, Graph>();
  readonly #classes = new Map<string, Terms>();

  /** Precondition: the last check has found a model. */
  constructor(grounding: Grounding, store: InstanceStore, flow: ValueFlow) {
    this.#grounding = grounding;
    this.#store = store;
    this.#flow = flow;
    const { formula, enumerations, table } = grounding.query;
    this.#justify(formula);
    for (const constant of [...enumerations.values()].flat()) this.#justify(table.apply(constant));
    // an instance is relevant once its term is
    for (let before = 0; before < this.#relevant.size;) {
      before = this.#relevant.size;
      for (const atom of this.universals)
        for (const [term, body] of store.instancesOf(atom)) if (this.#isKnown(term)) this.#justify(body);
    }
  }

  /** Returns the terms at a position of a function, by their values. */
  termsAt(symbol: FunctionSymbol, position: number): ReadonlyMap<number, Node> {
    return this.#graphs.get(symbol)?.columns[position - result] ?? noTerms;
  }

  /** Returns the terms of a class of `ValueFlow`, by their values. */
  termsOf(flowClass: string): ReadonlyMap<number, Node> {
    return this.#classes.get(flowClass) ?? noTerms;
  }

  /** Returns the value of a ground node in Z3's whole model. */
  valueOf(node: Node): number {
    const known = this.#values.get(node);
    if (known !== undefined) return known;
    this.visits += node.symbol === null ? 4 : visitsPerValue;
    const value =
      node.symbol === null ? interpret(node, (operand) => this.valueOf(operand)) : this.#grounding.valueOf(node);
    this.#values.set(node, value);
    return value;
  }

  /** Returns a function that evaluates a node in this part of the model, with these values for its variables. */
  evaluator(variables: readonly number[]): (node: Node) => number {
    const evaluate = (node: Node): number => {
      this.visits++;
      if (node.operator === "variable") return variables[node.number];
      if (node.symbol === null) return interpret(node, evaluate);
      return this.#graphs.get(node.symbol)?.results.get(keyOf(node.operands, evaluate)) ?? Number.NaN;
    };
    return evaluate;
  }

  #isKnown(term: Node): boolean {
    this.visits++;
    if (this.#relevant.has(term)) return true;
    return term.symbol === null ? term.operands.every((x) => this.#isKnown(x)) : term.symbol.role === "arbitrary";
  }

  #justify(node: Node): void {
    if (this.#relevant.has(node)) return;
    this.#relevant.add(node);
    const value = this.valueOf(node);
    for (const reason of this.#reasonsFor(node, value)) this.#justify(reason);
    if (node.symbol === null) return;
    this.#record(node, node.symbol, value);
    if (node.symbol.role !== "quantifier") return;
    const counterexample = this.#store.atWitness(node);
    if (value === 1) this.universals.push(node);
    else if (counterexample !== undefined) this.#justify(counterexample);
  }

  /** Returns the operands that determine the value. */
  #reasonsFor(node: Node, value: number): readonly Node[] {
    const { operator, operands } = node;
    if (operator === "ite") return [operands[0], this.#branchOf(node)];
    if (operator !== "and" || value !== 0) return operands;
    const isFalse = (operand: Node): boolean => this.valueOf(operand) === 0;
    const reason = operands.find((x) => this.#relevant.has(x) && isFalse(x)) ?? operands.find(isFalse);
    return reason === undefined ? [] : [reason];
  }

  #branchOf({ operands: [condition, then, other] }: Node): Node {
    return this.valueOf(condition) === 1 ? then : other;
  }

  #record(application: Node, symbol: FunctionSymbol, value: number): void {
    const { operands } = application;
    const { results, columns } = this.#graphs.getOrInsertComputed(symbol, () => ({
      results: new Map(),
      columns: Array.from({ length: operands.length + 1 }, () => new Map()),
    }));
    const key = keyOf(operands, (operand) => this.valueOf(operand));
    if (!Number.isNaN(key)) results.set(key, value);
    const note = (written: Node, position: number): void => {
      let term = written;
      while (term.operator === "ite") term = this.#branchOf(term);
      this.#keepOldest(columns[position - result], term);
      const ofClass = this.#classes.getOrInsertComputed(this.#flow.classOf(symbol, position), () => new Map());
      this.#keepOldest(ofClass, term);
    };
    if (symbol.role !== "witness") operands.forEach(note);
    if (application.sort !== "Bool") note(application, result);
  }

  #keepOldest(terms: Terms, term: Node): void {
    const value = this.valueOf(term);
    const rival = terms.get(value) ?? term;
    const lead = this.#store.generationOf(rival) - this.#store.generationOf(term) || rival.id - term.id;
    if (lead >= 0) terms.set(value, term);
  }
}

function keyOf(operands: readonly Node[], valueOf: (node: Node) => number): number | string {
  if (operands.length === 1) return valueOf(operands[0]);
  let key = "";
  for (const operand of operands) key += `${valueOf(operand)} `;
  return key;
}

/** Applies a built-in operator, in three-valued logic. */
function interpret(node: Node, valueOf: (operand: Node) => number): number {
  const { operator, operands } = node;
  if (operator === "and") {
    let all = 1;
    for (const operand of operands) {
      const value = valueOf(operand);
      if (value === 0) return 0;
      all *= value;
    }
    return all;
  }
  if (operator === "sum") return operands.reduce((sum, x, i) => sum + node.coefficients[i] * valueOf(x), node.number);
  const a = valueOf(operands[0]);
  if (Number.isNaN(a)) return a;
  if (operator === "not") return 1 - a;
  if (operator === "abs") return Math.abs(a);
  if (operator === "ite") return valueOf(operands[a === 1 ? 1 : 2]);
  const b = valueOf(operands[1]);
  if (Number.isNaN(b)) return b;
  if (operator === "=") return a === b ? 1 : 0;
  if (operator === "<=") return a <= b ? 1 : 0;
  if (operator === "*") return a * b;
  if (b === 0) return 0;
  const remainder = a - Math.abs(b) * Math.floor(a / Math.abs(b));
  return operator === "mod" ? remainder : (a - remainder) / b;
}
