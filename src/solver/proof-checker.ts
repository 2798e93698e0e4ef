// An independent checker for the "unsat" answers of the SAT solver. A `Term` serves as a literal: it is a node of the
// term table times two, plus one if it is negated.
import { spend, ticks } from "../runtime/index.ts";
import { growInt32, growInt8 } from "../base/grow.ts";
import { invariant } from "../base/invariant.ts";
import { not, TRUE, type Term, type TermTable } from "./term/term-table.ts";
import { TranslationChecker } from "./translation-checker.ts";

/** Checks the clauses that a propositional solver derives from asserted terms, one by one, by reverse unit propagation
 *  (Goldberg and Novikov, DATE'03). Clauses consist of terms, and the original ones are checked against the table. So
 *  neither the solver nor the translation into clauses has to be trusted. Cost: less than the solver's search. */
export class ProofChecker {
  readonly #table: TermTable;
  readonly #translation: TranslationChecker;
  /** The value of each term: 1 true, -1 false, 0 unassigned. */
  #values = new Int8Array(2048);
  /** For each node, the number of the last hint that had it. */
  #stamps = new Int32Array(1024);
  #stamp = 0;
  /** For each term, the clauses to visit when it becomes false. */
  readonly #watches: number[][] = [];
  /** The clause arena. A clause is its number of terms (0 once it is deleted) followed by the terms. The first two are
   *  watched. */
  #words = new Int32Array(4096);
  /** The used length of the arena. Offset 0 stands for no clause. */
  #size = 1;
  readonly #derived = new Map<number, number[]>(); // the offsets of derived clauses, hashed by the sum of their terms
  /** The terms that are true, in the order of their assignment. */
  readonly #trail: Term[] = [];
  #propagated = 0; // length of the part of the trail that has been propagated
  /** Whether the assertions are contradictory, so that every clause follows. */
  #isRefuted = false;

  constructor(table: TermTable) {
    this.#table = table;
    this.#translation = new TranslationChecker(table);
    this.#reserve();
    this.#assign(TRUE);
  }

  /** Asserts the term permanently. It takes effect through the clauses of its translation. */
  assert(term: Term): void {
    this.#translation.assert(term);
  }

  /** Adds a clause of the translation. Throws `InternalError` unless `TranslationChecker` accepts it. */
  translate(clause: readonly Term[], fact?: Term): void {
    invariant(this.#translation.accepts(clause, fact), "every clause of the translation follows from the terms");
    this.#reserve();
    this.#add(clause);
  }

  /** Adds a clause of the solver. Throws `InternalError` if its negation does not propagate to a contradiction. */
  derive(clause: readonly Term[], hint?: readonly Term[]): void {
    invariant(this.implies(clause, hint), "every clause that the solver learns follows from those before");
    const offset = this.#add(clause);
    if (offset === 0) return;
    const key = sum(clause);
    const known = this.#derived.get(key);
    if (known === undefined) this.#derived.set(key, [offset]);
    else known.push(offset);
  }

  /** Deletes a derived clause. Ignores clauses that were not derived. */
  delete(clause: readonly Term[]): void {
    const known = this.#derived.get(sum(clause)) ?? [];
    const i = known.findIndex(
      (offset) => this.#words[offset] === clause.length && this.#termsOf(offset).every(isIn(clause)),
    );
    if (i < 0) return;
    this.#words[known[i]] = 0;
    known.splice(i, 1);
  }

  /** Whether unit propagation refutes the negation of the clause. A first attempt propagates only to the nodes of
   *  `hint`, which spares it most of the circuit. The hint affects only the cost. */
  implies(clause: readonly Term[], hint?: readonly Term[]): boolean {
    if (this.#isRefuted) return true;
    this.#reserve();
    if (hint === undefined) return this.#refutes(clause, 0);
    const stamp = ++this.#stamp;
    for (const term of hint) this.#stamps[term >> 1] = stamp;
    return this.#refutes(clause, stamp) || this.#refutes(clause, 0);
  }

  #refutes(clause: readonly Term[], minStamp: number): boolean {
    const permanentCount = this.#trail.length;
    const isImplied = clause.some((term) => !this.#assign(not(term))) || !this.#propagate(minStamp);
    while (this.#trail.length > permanentCount) {
      const term = this.#trail.pop() ?? TRUE;
      this.#values[term] = 0;
      this.#values[not(term)] = 0;
    }
    this.#propagated = permanentCount;
    return isImplied;
  }

  /** Adds a clause without a check. Returns its offset, or 0 if fixed values make it redundant. */
  #add(clause: readonly Term[]): number {
    spend(ticks.clause);
    const values = this.#values;
    if (this.#isRefuted || clause.some((term) => values[term] > 0)) return 0;
    const unassigned = clause.filter((term) => values[term] === 0);
    if (unassigned.length < 2) {
      this.#isRefuted = unassigned.length === 0 || !this.#assign(unassigned[0]) || !this.#propagate();
      return 0;
    }
    const offset = this.#size;
    this.#size += clause.length + 1;
    this.#words = growInt32(this.#words, this.#size);
    this.#words[offset] = clause.length;
    // assignments at this point are permanent, so the watched terms must be unassigned
    this.#words.set([...unassigned, ...clause.filter((term) => values[term] !== 0)], offset + 1);
    this.#watches[unassigned[0]].push(offset);
    this.#watches[unassigned[1]].push(offset);
    return offset;
  }

  /** Makes the term true. Returns false if it is already false. */
  #assign(term: Term): boolean {
    if (this.#values[term] !== 0) return this.#values[term] > 0;
    this.#values[term] = 1;
    this.#values[not(term)] = -1;
    this.#trail.push(term);
    return true;
  }

  /** Runs unit propagation, and assigns only nodes with at least this stamp. Returns false on a conflict. */
  #propagate(minStamp = 0): boolean {
    const stamps = this.#stamps;
    const values = this.#values;
    const words = this.#words;
    while (this.#propagated < this.#trail.length) {
      const falsified = not(this.#trail[this.#propagated++]);
      const watches = this.#watches[falsified];
      spend((2 + watches.length) * ticks.propagation);
      let kept = 0;
      let isConsistent = true;
      for (let i = 0; i < watches.length; i++) {
        const offset = watches[i];
        const size = words[offset];
        if (size === 0) continue;
        const other = (words[offset + 1] ^ words[offset + 2] ^ falsified) as Term; // the other watched term
        if (isConsistent && values[other] <= 0) {
          // look for a term that is not false, to watch instead
          let next = offset + 3;
          while (next <= offset + size && values[words[next]] < 0) next++;
          if (next <= offset + size) {
            this.#watches[words[next]].push(offset);
            words[offset + 1] = other;
            words[offset + 2] = words[next];
            words[next] = falsified;
            continue;
          }
          if (values[other] < 0 || stamps[other >> 1] >= minStamp) isConsistent = this.#assign(other);
        }
        watches[kept++] = offset;
      }
      while (watches.length > kept) watches.pop(); // several times as fast as setting the length
      if (!isConsistent) return false;
    }
    return true;
  }

  #termsOf(offset: number): readonly number[] {
    return [...this.#words.subarray(offset + 1, offset + 1 + this.#words[offset])];
  }

  /** Grows the arrays to the current size of the term table. */
  #reserve(): void {
    const { size } = this.#table;
    while (this.#watches.length < 2 * size) this.#watches.push([]);
    this.#values = growInt8(this.#values, 2 * size);
    this.#stamps = growInt32(this.#stamps, size);
  }
}

const sum = (terms: readonly number[]): number => terms.reduce((s, term) => s + term, 0);

const isIn =
  (clause: readonly number[]) =>
  (term: number): boolean =>
    clause.includes(term);
