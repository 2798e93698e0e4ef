import { spend, ticks } from "../runtime/index.ts";
import { growInt32, growInt8 } from "../base/grow.ts";
import { invariant } from "../base/invariant.ts";
import { nodeKind, not, TRUE, type Term, type TermTable } from "./term/term-table.ts";

/** Checks the clauses that a propositional solver derives from asserted terms, one by one, by reverse unit propagation
 *  (Goldberg and Novikov, DATE'03). Clauses consist of terms, and the checker reads the meaning of a term from the table. So
 *  neither the solver nor the translation into clauses has to be trusted. Cost: about the time of the solver's search. */
export class ProofChecker {
  readonly #table: TermTable;
  /** The value of each term: 1 true, -1 false, 0 unassigned. */
  #values = new Int8Array(2048);
  #isDefined = new Int8Array(1024); // for each node
  /** For each term, the clauses to visit when it becomes false. */
  readonly #watches: number[][] = [];
  /** The clause arena. A clause is its number of terms (0 once it is deleted) followed by the terms. The first two are
   *  watched. */
  #words = new Int32Array(4096);
  #size = 1;
  readonly #derived = new Map<number, number[]>(); // by the sum of the terms
  readonly #trail: Term[] = [];
  #propagated = 0; // length of the part of the trail that has been propagated
  #isRefuted = false;

  constructor(table: TermTable) {
    this.#table = table;
    this.#reserve();
    this.#assign(TRUE);
  }

  /** Asserts the term permanently. */
  assert(t: Term): void {
    this.define(t);
    this.#add([t]);
  }

  /** Adds the definitions of all nodes below the term. */
  define(t: Term): void {
    this.#reserve();
    const table = this.#table;
    const stack = [t >> 1];
    for (let node = stack.pop(); node !== undefined; node = stack.pop()) {
      if (this.#isDefined[node] === 1) continue;
      this.#isDefined[node] = 1;
      const kind = table.kind(node);
      if (kind !== nodeKind.and && kind !== nodeKind.xor && kind !== nodeKind.ite) continue;
      const v = (node * 2) as Term; // the positive literal of a node
      const [a, b] = [table.first(node), table.second(node)];
      stack.push(a >> 1, b >> 1);
      if (kind === nodeKind.and) {
        this.#add([not(v), a]);
        this.#add([not(v), b]);
        this.#add([v, not(a), not(b)]);
        continue;
      }
      const [then, otherwise] = kind === nodeKind.xor ? [not(b), b] : [b, table.third(node)];
      this.#add([not(v), not(a), then]);
      this.#add([v, not(a), not(then)]);
      this.#add([not(v), a, otherwise]);
      this.#add([v, a, not(otherwise)]);
      if (kind === nodeKind.xor) continue;
      stack.push(otherwise >> 1);
      this.#add([not(v), then, otherwise]); // these two are redundant, but propagation needs them
      this.#add([v, not(then), not(otherwise)]);
    }
  }

  /** Adds a clause of the solver. Throws `InternalError` if its negation does not propagate to a contradiction. */
  derive(clause: readonly Term[]): void {
    invariant(this.implies(clause), "every clause that the solver learns follows from those before");
    const at = this.#add(clause);
    if (at === 0) return;
    const key = sum(clause);
    const known = this.#derived.get(key);
    if (known === undefined) this.#derived.set(key, [at]);
    else known.push(at);
  }

  /** Deletes a derived clause. Ignores clauses that were not derived. */
  delete(clause: readonly Term[]): void {
    const known = this.#derived.get(sum(clause)) ?? [];
    const i = known.findIndex((at) => this.#words[at] === clause.length && this.#termsOf(at).every(isIn(clause)));
    if (i < 0) return;
    this.#words[known[i]] = 0;
    known.splice(i, 1);
  }

  /** Whether unit propagation refutes the negation of the clause. */
  implies(clause: readonly Term[]): boolean {
    if (this.#isRefuted) return true;
    const fixed = this.#trail.length;
    const isImplied = clause.some((t) => !this.#assign(not(t))) || !this.#propagate();
    while (this.#trail.length > fixed) {
      const t = this.#trail.pop() ?? TRUE;
      this.#values[t] = 0;
      this.#values[not(t)] = 0;
    }
    this.#propagated = fixed;
    return isImplied;
  }

  /** Adds a clause without a check. Returns its offset, or 0 if fixed values make it redundant. */
  #add(clause: readonly Term[]): number {
    spend(ticks.clause);
    const values = this.#values;
    if (this.#isRefuted || clause.some((t) => values[t] > 0)) return 0;
    const open = clause.filter((t) => values[t] === 0);
    if (open.length < 2) {
      this.#isRefuted = open.length === 0 || !this.#assign(open[0]) || !this.#propagate();
      return 0;
    }
    const at = this.#size;
    this.#size += clause.length + 1;
    this.#words = growInt32(this.#words, this.#size);
    this.#words[at] = clause.length;
    // assignments at this point are permanent, so the watched terms must be unassigned
    this.#words.set([...open, ...clause.filter((t) => values[t] !== 0)], at + 1);
    this.#watches[open[0]].push(at);
    this.#watches[open[1]].push(at);
    return at;
  }

  /** Makes the term true. Returns false if it is already false. */
  #assign(t: Term): boolean {
    if (this.#values[t] !== 0) return this.#values[t] > 0;
    this.#values[t] = 1;
    this.#values[not(t)] = -1;
    this.#trail.push(t);
    return true;
  }

  /** Runs unit propagation. Returns false on a conflict. */
  #propagate(): boolean {
    const values = this.#values;
    const words = this.#words;
    while (this.#propagated < this.#trail.length) {
      const falsified = not(this.#trail[this.#propagated++]);
      const watches = this.#watches[falsified];
      spend((2 + watches.length) * ticks.propagation);
      let kept = 0;
      let isConsistent = true;
      for (let i = 0; i < watches.length; i++) {
        const at = watches[i];
        const size = words[at];
        if (size === 0) continue;
        const other = (words[at + 1] ^ words[at + 2] ^ falsified) as Term; // the other watched term
        if (isConsistent && values[other] <= 0) {
          let next = at + 3;
          while (next <= at + size && values[words[next]] < 0) next++;
          if (next <= at + size) {
            this.#watches[words[next]].push(at);
            words[at + 1] = other;
            words[at + 2] = words[next];
            words[next] = falsified;
            continue;
          }
          isConsistent = this.#assign(other);
        }
        watches[kept++] = at;
      }
      watches.length = kept;
      if (!isConsistent) return false;
    }
    return true;
  }

  #termsOf(at: number): readonly number[] {
    return [...this.#words.subarray(at + 1, at + 1 + this.#words[at])];
  }

  #reserve(): void {
    const { size } = this.#table;
    while (this.#watches.length < 2 * size) this.#watches.push([]);
    this.#values = growInt8(this.#values, 2 * size);
    this.#isDefined = growInt8(this.#isDefined, size);
  }
}

const sum = (terms: readonly number[]): number => terms.reduce((s, t) => s + t, 0);

const isIn =
  (clause: readonly number[]) =>
  (t: number): boolean =>
    clause.includes(t);
