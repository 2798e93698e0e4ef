// Most branches of Next are impossible in reachable states, although the domains allow them: a server handles a message
// that is addressed to another. Encoding only those that a known state takes is far cheaper, and the others trap.
import type { Machine } from "../../../../../encodings/tla/index.ts";
import { spend } from "../../../../runtime/index.ts";
import { nodeKind, type Term, type TermTable } from "../../../../solver/term/term-table.ts";
import type { Features, Row } from "../features.ts";
import type { CircuitState } from "./circuit-state.ts";
import { operandsOf } from "./cone.ts";

/** Evaluates terms in a sample of states, with one bit for each state. */
export class Witnesses {
  /** The conditions that the encoding has taken to be false. A state in which one holds has to trap. */
  readonly assumedFalse = new Set<Term>();
  readonly #terms: TermTable;
  readonly #atoms: CircuitState["atoms"];
  readonly #features: Features;
  readonly #rows: readonly Row[];
  /** The states that have each feature, and those in which each node is true. */
  readonly #columns: Int32Array[] = [];
  readonly #values = new Map<number, Int32Array>();
  /** The nodes that depend on a variable which is not part of the state, such as a choice under ENABLED. */
  readonly #open = new Set<number>();
  /** For each term that was asked, the first state in which it holds, or -1. */
  readonly #found = new Map<Term, number>();

  /** Precondition: there is a row. */
  constructor(terms: TermTable, { atoms }: CircuitState, features: Features, rows: readonly Row[]) {
    const words = Math.ceil(rows.length / 32);
    this.#terms = terms;
    this.#atoms = atoms;
    this.#features = features;
    this.#rows = Array.from({ length: 32 * words }, (_, i) => rows[i % rows.length]);
    this.#values.set(0, new Int32Array(words).fill(-1));
    for (const [i, row] of this.#rows.entries()) {
      spend(row.length);
      for (const feature of row) (this.#columns[feature] ??= new Int32Array(words))[i >> 5] |= 1 << i;
    }
  }

  /** The states that have shown a term to be possible. A later sample that has them loses no branch. */
  get needed(): readonly Row[] {
    return [...new Set(this.#found.values())].flatMap((i) => (i < 0 ? [] : [this.#rows[i]]));
  }

  isPossible(term: Term): boolean {
    let first = this.#found.get(term);
    if (first === undefined) {
      const values = this.#valuesOf(term >> 1);
      const falseEverywhere = -(term & 1); // all bits are set if the term negates its node
      const word = values.findIndex((bits) => bits !== falseEverywhere);
      const bits = values[word] ^ falseEverywhere;
      first = word < 0 ? -1 : 32 * word + 31 - Math.clz32(bits & -bits);
      this.#found.set(term, first);
    }
    return first >= 0;
  }

  /** Returns the share of the states in which at least one of the terms holds. */
  shareOf(terms: readonly Term[]): number {
    const union = new Int32Array(this.#rows.length / 32);
    for (const term of new Set(terms))
      for (const [i, bits] of this.#valuesOf(term >> 1).entries()) union[i] |= bits ^ -(term & 1);
    return this.#rows.filter((_, i) => (union[i >> 5] >>> i) & 1).length / this.#rows.length;
  }

  /** Returns a `Machine.feasible` for which a condition on the state is impossible unless the sample has it. That prunes
   *  far more than `solver` can, which knows only the domains: a recursion ends at the depth that real states need. */
  feasibility(solver: Machine["feasible"]): Machine["feasible"] {
    return (conditions, matters) => {
      const term = this.#terms.all(conditions);
      if (this.isPossible(term)) return true;
      if (this.#open.has(term >> 1)) return solver(conditions, matters);
      this.assumedFalse.add(term);
      return false;
    };
  }

  /** Uses a stack of its own, since terms can be deeper than that of JavaScript. */
  #valuesOf(root: number): Int32Array {
    for (const stack = [root]; ;) {
      const known = this.#values.get(root);
      if (known !== undefined) return known;
      const node = stack[stack.length - 1];
      const operands = operandsOf(this.#terms, node);
      const values = operands.flatMap((operand) => this.#values.get(operand >> 1) ?? []);
      if (values.length < operands.length)
        stack.push(...operands.map((t) => t >> 1).filter((n) => !this.#values.has(n)));
      else {
        if (!this.#values.has(node))
          this.#values.set(node, operands.length === 0 ? this.#ofVariable(node) : this.#ofGate(node, operands, values));
        if (operands.some((operand) => this.#open.has(operand >> 1))) this.#open.add(node);
        stack.pop();
      }
    }
  }

  #ofGate(node: number, operands: readonly Term[], [a, b, c]: readonly Int32Array[]): Int32Array {
    const result = new Int32Array(a.length);
    const [p, q, r] = operands.map((operand) => -(operand & 1));
    const kind = this.#terms.kind(node);
    spend(40 + (a.length >> 3));
    if (kind === nodeKind.and) for (let i = 0; i < a.length; i++) result[i] = (a[i] ^ p) & (b[i] ^ q);
    else if (kind === nodeKind.xor) for (let i = 0; i < a.length; i++) result[i] = a[i] ^ p ^ b[i] ^ q;
    else for (let i = 0; i < a.length; i++) result[i] = ((a[i] ^ p) & (b[i] ^ q)) | (~(a[i] ^ p) & (c[i] ^ r));
    return result;
  }

  #ofVariable(node: number): Int32Array {
    const result = new Int32Array(this.#rows.length / 32);
    const atom = this.#atoms.get(node);
    if (atom === undefined) {
      this.#open.add(node);
      return result;
    }
    const { slot, value } = atom;
    // a slot has its first label where it has no other
    const labels = value > 0 ? [value] : [...slot.labels.keys()].slice(1);
    for (const label of labels)
      this.#columns[this.#features.numberOf(slot, label)]?.forEach((bits, i) => (result[i] |= bits));
    return value > 0 ? result : result.map((bits) => ~bits);
  }
}
