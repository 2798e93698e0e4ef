// The structure of a conjunction: its conjuncts, the values that they state, and which of them share inputs.
import type { Sym } from "../../../encodings/tla/index.ts";
import { spend, ticks } from "../../runtime/index.ts";
import type { IntegerTerm } from "../../solver/term/integer-table.ts";
import { nodeKind, type Term, type TermTable, TRUE } from "../../solver/term/term-table.ts";
import { type Circuit, type Input, type InputValue, integerTermOf, type Valuation } from "./circuit.ts";

/** Returns the distinct conjuncts of the terms, without TRUE. */
export function conjunctsOf({ m: { terms } }: Circuit, roots: readonly Term[]): readonly Term[] {
  const isConjunction = (term: Term): boolean => (term & 1) === 0 && terms.kind(term >> 1) === nodeKind.and;
  const found = new Set(roots); // a worklist
  for (const term of found) if (isConjunction(term)) found.add(terms.first(term >> 1)).add(terms.second(term >> 1));
  return [...found].filter((term) => term !== TRUE && !isConjunction(term));
}

/** Returns the values of the conjuncts that are a literal, or `input = constant`. */
export function unitsOf(circuit: Circuit, conjuncts: readonly Term[]): Valuation {
  const { terms } = circuit.m;
  const units = new Map<Input, InputValue>();
  for (const term of conjuncts) {
    const [node, isPositive] = [term >> 1, (term & 1) === 0];
    if (terms.kind(node) === nodeKind.variable) units.set(circuit.booleanInput(node), isPositive);
    if (terms.kind(node) !== nodeKind.atom || !isPositive) continue;
    const { relation, a, b } = terms.integers.comparison(terms.first(node));
    const [left, value] = [terms.integers.node(a), terms.integers.asConstant(b)];
    if (relation === "eq" && left.kind === "variable" && value !== null)
      units.set(circuit.integerInput(left.variable), value);
  }
  return units;
}

/** The terms that some guarded values are made of. */
export interface Leaves {
  readonly guards: readonly Term[];
  readonly integers: readonly Extract<Sym, { kind: "integer" }>[];
}

/** Precondition: the values are results of a `Copier`. */
export function leavesOf(values: readonly Sym[]): Leaves {
  const [guards, parts] = [new Set<Term>(), new Set(values)];
  for (const sym of parts) {
    if (sym.kind === "bool") guards.add(sym.term);
    if (sym.kind === "lazy") {
      const { set } = sym;
      if (set.kind === "interval") parts.add(set.low).add(set.high);
      if (set.kind === "powerset") parts.add(set.base);
      if (set.kind === "union") parts.add(set.left).add(set.right);
    }
    if (sym.kind === "function") for (const { key } of sym.cells) parts.add(key);
    for (const { guard, value } of "cells" in sym ? sym.cells : "alternatives" in sym ? sym.alternatives : []) {
      guards.add(guard);
      parts.add(value);
    }
  }
  guards.delete(TRUE);
  return { guards: [...guards], integers: [...parts].filter((sym) => sym.kind === "integer") };
}

/** A Boolean node, or -1 - n for the integer term n. */
type Vertex = number;

const ofInteger = (term: IntegerTerm): Vertex => -1 - term;

function operandsOf(terms: TermTable, vertex: Vertex): readonly Vertex[] {
  if (vertex < 0) {
    const node = terms.integers.node((-1 - vertex) as IntegerTerm); // the inverse of `ofInteger`
    if (node.kind === "constant" || node.kind === "variable") return [];
    const operands = [node.a, node.b].filter((term) => terms.integers.asConstant(term) === null).map(ofInteger);
    return node.kind === "ite" ? [...operands, node.condition >> 1] : operands;
  }
  const kind = terms.kind(vertex);
  if (kind === nodeKind.constant || kind === nodeKind.variable) return [];
  if (kind === nodeKind.atom) {
    const { a, b } = terms.integers.comparison(terms.first(vertex));
    return [a, b].filter((term) => terms.integers.asConstant(term) === null).map(ofInteger);
  }
  const operands = [terms.first(vertex) >> 1, terms.second(vertex) >> 1];
  return kind === nodeKind.ite ? [...operands, terms.third(vertex) >> 1] : operands;
}

function inputAt(circuit: Circuit, vertex: Vertex): Input | null {
  const { terms } = circuit.m;
  if (vertex >= 0) return terms.kind(vertex) === nodeKind.variable ? circuit.booleanInput(vertex) : null;
  const node = terms.integers.node((-1 - vertex) as IntegerTerm); // the inverse of `ofInteger`
  return node.kind === "variable" ? circuit.integerInput(node.variable) : null;
}

/** A part of a conjunction that shares no input with the rest. */
export interface Slice {
  readonly conjuncts: readonly Term[];
  /** The inputs of these conjuncts, and of the roots. */
  readonly inputs: ReadonlySet<Input>;
}

/** Returns the conjuncts that share inputs with the roots, directly or through other conjuncts. Cost: linear. */
export function sliceOf(circuit: Circuit, conjuncts: readonly Term[], { guards, integers }: Leaves): Slice {
  const roots = [...guards.map((term) => term >> 1), ...integers.map((sym) => ofInteger(integerTermOf(sym.integer)))];
  // union-find over groups: the roots are group 0, and each conjunct is one more
  const groups = [roots, ...conjuncts.map((term) => [term >> 1])];
  const parents = groups.map((_, group) => group);
  const find = (group: number): number => {
    let at = group;
    for (; parents[at] !== at; at = parents[at]) parents[at] = parents[parents[at]];
    return at;
  };
  const { terms } = circuit.m;
  // the first group that has reached each vertex, plus 1
  const offset = terms.integers.size;
  const owners = new Int32Array(offset + terms.size);
  const reached: (readonly [Input, group: number])[] = [];
  for (const [group, open] of groups.entries())
    for (let vertex = open.pop(); vertex !== undefined; vertex = open.pop()) {
      spend(ticks.term);
      const owner = owners[offset + vertex] - 1;
      if (owner >= 0) {
        parents[find(group)] = find(owner);
        continue;
      }
      owners[offset + vertex] = group + 1;
      const input = inputAt(circuit, vertex);
      if (input === null) open.push(...operandsOf(terms, vertex));
      else reached.push([input, group]);
    }
  const isKept = (group: number): boolean => find(group) === find(0);
  const inputs = reached.flatMap(([input, group]) => (isKept(group) ? [input] : []));
  return { conjuncts: conjuncts.filter((_, i) => isKept(i + 1)), inputs: new Set(inputs) };
}

/** Returns the inputs that the terms depend on. */
export const supportOf = (circuit: Circuit, guards: readonly Term[]): ReadonlySet<Input> =>
  sliceOf(circuit, [], { guards, integers: [] }).inputs;
