import { tuning } from "../../runtime/index.ts";
import { CnfWriter } from "../../solver/cnf.ts";
import { Sat } from "../../solver/sat/index.ts";
import { FALSE, not, type Term, type TermTable, TRUE } from "../../solver/term/term-table.ts";

/** The assertions from one state of an unrolling to the next, and the first term that is younger than that state. */
interface Frame {
  readonly firstNode: number;
  readonly facts: Term[];
}

/** Refutes queries by the last steps of an unrolling alone, which is enough for whatever is inductive. Older terms and
 *  integer comparisons are free variables, so "unsat" holds for the whole unrolling; "sat" means nothing.
 *  Precondition: each fact is asserted in the unrolling too, or follows from it, and is never retracted. */
export class StepWindow {
  readonly #table: TermTable;
  readonly #frames: Frame[] = [];
  #solver: { readonly sat: Sat; readonly cnf: CnfWriter } | null = null;
  /** The number of consecutive failures, by topic. */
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

  assert(t: Term): void {
    this.#frames.at(-1)?.facts.push(t);
    this.#solver?.cnf.assert(t);
  }

  /** Whether `refutes` failed on this topic the last time. */
  hasFailed(topic: string): boolean {
    return (this.#failures.get(topic) ?? 0) > 0;
  }

  /** True only if `t` contradicts the assertions. A topic that keeps failing is not tried again. */
  refutes(t: Term, topic: string): boolean {
    const failures = this.#failures.get(topic) ?? 0;
    if (this.#frames.length < 3 || t === TRUE || t === FALSE || failures >= tuning.bounded.windowFailures) return false;
    if (this.#solver === null) {
      const sat = new Sat({ stableFirst: true });
      const cnf = new CnfWriter(this.#table, sat, true, this.#frames[0].firstNode);
      for (const { facts } of this.#frames.slice(1)) for (const fact of facts) cnf.assert(fact);
      this.#solver = { sat, cnf };
    }
    const { sat, cnf } = this.#solver;
    const isRefuted = sat.solve([cnf.assumption(t)], { conflicts: tuning.bounded.windowConflicts }) === "unsat";
    if (isRefuted) this.assert(not(t));
    this.#failures.set(topic, isRefuted ? 0 : failures + 1);
    return isRefuted;
  }
}
