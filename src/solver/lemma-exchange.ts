// Shares learned clauses between SAT solvers over one term table. Each solver numbers its variables differently, so
// clauses travel through a `LemmaLog` as terms.
import type { CnfWriter } from "./cnf.ts";
import { type LemmaLog, lemmasIn } from "./lemma-log.ts";
import type { Sat } from "./sat/index.ts";

/** One SAT solver's access to the log.
 *
 *  A solver may encode a gate in one polarity only. But a learned clause also holds for the true values of its gates,
 *  so it is valid in every solver that has the assertions it relies on. */
export class LemmaExchange {
  /** The buffer to which the solver writes its learned clauses; see `Options.lemmas`. */
  readonly learned: number[] = [];
  readonly #log: LemmaLog;
  /** How far this solver has read the log. */
  #position = 0;

  constructor(log: LemmaLog) {
    this.#log = log;
  }

  /**
   * Adds the clauses of other solvers that rely on at most the first `assertions` assertions, and whose terms are all
   * encoded.
   */
  importClauses(sat: Sat, cnf: CnfWriter, assertions: number): void {
    const { lemmas, place } = this.#log.since(this.#position, this, assertions);
    this.#position = place;
    for (const { glue, literals } of lemmas) {
      // a term is its node times two, plus one if negated; the variable is 0 if this solver has not encoded the node
      const clause = literals.map((term) => cnf.variableOf(term >> 1) * ((term & 1) === 0 ? 1 : -1));
      if (!clause.includes(0)) sat.addLemma(clause, glue);
    }
  }

  /** Publishes the clauses learned since the last call, which rely on the first `assertions` assertions. */
  exportClauses(cnf: CnfWriter, assertions: number): void {
    for (const { glue, literals } of lemmasIn(this.learned))
      this.#log.add({ glue, literals: literals.map((literal) => cnf.termOf(literal)) }, this, assertions);
    this.learned.length = 0;
  }
}
