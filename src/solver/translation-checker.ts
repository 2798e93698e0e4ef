import { FALSE, nodeKind, not, type Term, type TermTable } from "./term/term-table.ts";

/** Checks that the clauses of a translation into CNF follow from the asserted terms and the meaning of the gates. A
 *  clause is a list of terms. Each check looks at one gate, and at the conjunctions nested in it. */
export class TranslationChecker {
  readonly #table: TermTable;
  /** The asserted terms and all their conjuncts. */
  readonly #facts = new Set<Term>();
  /** The conjunction that was last searched for a conjunct. The clauses of a gate come in a row, and share the search. */
  #search: { readonly root: Term; readonly found: Set<Term>; readonly pending: Iterator<Term> } | null = null;

  constructor(table: TermTable) {
    this.#table = table;
  }

  assert(term: Term): void {
    const stack = [term];
    for (let t = stack.pop(); t !== undefined; t = stack.pop()) {
      if (this.#facts.has(t)) continue;
      this.#facts.add(t);
      stack.push(...this.#operands(t));
    }
  }

  /** Whether the clause follows from `fact`, a conjunct of an assertion; or, without one, from the gate of its first
   *  term. */
  accepts(clause: readonly Term[], fact?: Term): boolean {
    if (fact !== undefined) return this.#facts.has(fact) && this.#entails(fact, clause);
    return clause.length > 0 && this.#entails(not(clause[0]), clause.slice(1));
  }

  /** Whether some term of the clause is true whenever `premise` is. */
  #entails(premise: Term, clause: readonly Term[]): boolean {
    if (premise === FALSE || clause.includes(premise)) return true;
    const kind = this.#table.kind(premise >> 1);
    if (kind === nodeKind.xor || kind === nodeKind.ite) return this.#entailsByTruthTable(premise, clause);
    if (kind !== nodeKind.and) return false;
    return isNegated(premise)
      ? this.#isConjunctionOf(not(premise), new Set(clause.map(not)))
      : clause.some((term) => this.#hasConjunct(premise, term));
  }

  #entailsByTruthTable(premise: Term, clause: readonly Term[]): boolean {
    const table = this.#table;
    const node = premise >> 1;
    const isXor = table.kind(node) === nodeKind.xor;
    const operands = [table.first(node), table.second(node), ...(isXor ? [] : [table.third(node)])];
    for (let row = 0; row < 1 << operands.length; row++) {
      const values = operands.map((_, i) => ((row >> i) & 1) === 1);
      const gate = isXor ? values[0] !== values[1] : values[0] ? values[1] : values[2];
      if (gate === isNegated(premise)) continue;
      if (!operands.some((operand, i) => clause.includes(values[i] ? operand : not(operand)))) return false;
    }
    return true;
  }

  /** Whether `root` is built from these terms by conjunction alone. */
  #isConjunctionOf(root: Term, terms: ReadonlySet<Term>): boolean {
    const reached = new Set([root]);
    for (const term of reached) {
      if (terms.has(term)) continue;
      const operands = this.#operands(term);
      if (operands.length === 0) return false;
      for (const operand of operands) reached.add(operand);
    }
    return true;
  }

  #hasConjunct(root: Term, wanted: Term): boolean {
    if (this.#search?.root !== root) {
      const found = new Set([root]);
      this.#search = { root, found, pending: found.values() };
    }
    const { found, pending } = this.#search;
    while (!found.has(wanted)) {
      const next = pending.next();
      if (next.done === true) return false;
      for (const operand of this.#operands(next.value)) found.add(operand);
    }
    return true;
  }

  /** Returns the two operands of a conjunction, and none for any other term. */
  #operands(term: Term): readonly Term[] {
    const node = term >> 1;
    const isConjunction = !isNegated(term) && this.#table.kind(node) === nodeKind.and;
    return isConjunction ? [this.#table.first(node), this.#table.second(node)] : [];
  }
}

const isNegated = (term: Term): boolean => (term & 1) === 1;
