import { CnfWriter } from "../../src/solver/cnf.ts";
import { Sat } from "../../src/solver/sat/index.ts";
import { FALSE, TRUE, type Term } from "../../src/solver/term/term-table.ts";
import type { TransitionSystem } from "./transition-system.ts";

/** The conflicts between two yields. Few queries have as many. */
const slice = { conflicts: 2000 };

/** A SAT solver over the well-formed states of a system, with the terms that it knows. */
export class Clauses {
  readonly sat = new Sat();
  readonly cnf: CnfWriter;

  constructor(system: TransitionSystem) {
    this.cnf = new CnfWriter(system.table, {
      newVariable: () => this.sat.newVariable(),
      addClause: (c) => this.sat.addClause(c),
    });
    for (const t of system.wellFormed) this.cnf.assert(t);
  }

  /** A literal for a term that may be constant. */
  literal(t: Term): number {
    if (t !== TRUE && t !== FALSE) return this.cnf.literal(t);
    const v = this.sat.newVariable();
    this.sat.addClause([t === TRUE ? v : -v]);
    return v;
  }

  /** Whether the assumptions are satisfiable. It yields during a hard query, so that the caller can abandon it. */
  *isSatisfiable(assumptions: readonly number[]): Generator<void, boolean> {
    for (; ; yield) {
      const answer = this.sat.solve(assumptions, slice);
      if (answer !== "unknown") return answer === "sat";
    }
  }

  /** The value of a literal in the last model. */
  isTrue(literal: number): boolean {
    return this.sat.value(Math.abs(literal)) === literal > 0;
  }
}
