import { tuning } from "../../src/runtime/index.ts";
import { CnfWriter } from "../../src/solver/cnf.ts";
import { Sat } from "../../src/solver/sat/index.ts";
import { FALSE, not, type Term, type TermTable, TRUE } from "../../src/solver/term/term-table.ts";

/** Depths in a row at which a query of the window may fail: later states only have more values. */
const windowFailures = 2;

/** The assertions from one state of an unrolling to the next. `firstNode` is the first term that was created after that
 *  state. */
interface Frame {
  readonly firstNode: number;
  readonly facts: Term[];
}

/** Tries to refute the queries of bounded model checking by the last two steps of the unrolling alone, which suffices
 *  for whatever is inductive. Older terms and integer comparisons are free variables here, so "unsat" holds for the
 *  whole unrolling, while "sat" means nothing.
 *
 *  Precondition: each fact is asserted in the unrolling too, or follows from it, and is never retracted. */
export class StepWindow {
  readonly #table: TermTable;
  /** The last three frames. The oldest only marks where the free terms end; the other two supply the facts. */
  readonly #frames: Frame[] = [];
  /** Built on demand for the current frames. */
  #solver: { readonly sat: Sat; readonly cnf: CnfWriter } | null = null;
  /** The number of consecutive failures by topic. A topic names the same query at every depth. */
  readonly #failures = new Map<string, number>();

  constructor(table: TermTable) {
    this.#table = table;
  }

  /** Starts the frame of a new state, whose terms all exist. */
  advance(): void {
    this.#frames.push({ firstNode: this.#table.size, facts: [] });
    if (this.#frames.length > 3) this.#frames.shift();
    this.#solver = null;
  }

  /** Adds a fact to the current frame. */
  assert(term: Term): void {
    this.#frames.at(-1)?.facts.push(term);
    this.#solver?.cnf.assert(term);
  }

  /** True only if `term` contradicts the assertions. A topic that keeps failing is not tried again. */
  refutes(term: Term, topic: string): boolean {
    const failures = this.#failures.get(topic) ?? 0;
    if (this.#frames.length < 3 || term === TRUE || term === FALSE || failures >= windowFailures) return false;
    if (this.#solver === null) {
      const sat = new Sat({ stableFirst: true });
      const cnf = new CnfWriter(this.#table, sat, true, this.#frames[0].firstNode);
      for (const { facts } of this.#frames.slice(1)) for (const fact of facts) cnf.assert(fact);
      this.#solver = { sat, cnf };
    }
    const { sat, cnf } = this.#solver;
    const isRefuted = sat.solve([cnf.assumption(term)], { conflicts: tuning.bounded.windowConflicts }) === "unsat";
    if (isRefuted) this.assert(not(term));
    this.#failures.set(topic, isRefuted ? 0 : failures + 1);
    return isRefuted;
  }
}
