import { BitBlaster } from "../../solver/bit-blaster.ts";
import { CnfWriter } from "../../solver/cnf.ts";
import { Sat } from "../../solver/sat/index.ts";
import type { Assignment } from "../../solver/term/assignment.ts";
import { Evaluator } from "../../solver/term/evaluate.ts";
import type { Range } from "../../solver/term/range.ts";
import { FALSE, type Term, type TermTable, TRUE } from "../../solver/term/term-table.ts";
import { Unsupported } from "../../solver/unsupported.ts";

/** The width of the range that stands for an unbounded one. */
const reach = 2n ** 32n;

/** An incremental solver by bit-blasting. Unlike a `Solver` it is synchronous, and it starts no thread. "exact" tries only
 *  some values of an unbounded integer, and then never answers "unsat"; "skeleton" never has a model. */
export class BitSolver {
  readonly #table: TermTable;
  readonly #blaster: BitBlaster;
  readonly #sat = new Sat({ phase: false });
  readonly #cnf: CnfWriter;
  readonly #isSkeleton: boolean;
  #pending: readonly Term[];
  /** Whether an unbounded range was cut. */
  #isCut = false;

  constructor(table: TermTable, constraints: readonly Term[], precision: "exact" | "skeleton") {
    this.#table = table;
    this.#blaster = new BitBlaster(table, precision, (range) => this.#bounded(range));
    this.#cnf = new CnfWriter(this.#blaster.target, {
      newVariable: () => this.#sat.newVariable(),
      addClause: (literals) => this.#sat.addClause(literals),
    });
    this.#isSkeleton = precision === "skeleton";
    this.#pending = constraints;
  }

  #bounded({ low, high }: Range): Range {
    this.#isCut ||= low === null || high === null;
    const least = low ?? (high !== null && high < 0n ? high : 0n) - reach;
    return { low: least, high: high ?? (least > 0n ? least : 0n) + reach };
  }

  /** Decides the constraints together with `assumption`. */
  check(assumption: Term, conflicts: number): Assignment | "unsat" | "unknown" {
    try {
      const [assumed, ...asserted] = this.#blaster.blast([assumption, ...this.#pending]);
      this.#pending = [];
      for (const term of [...this.#blaster.sides.splice(0), ...asserted]) this.#cnf.assert(term);
      const literals = assumed === TRUE || assumed === FALSE ? [] : [this.#cnf.assumption(assumed)];
      const answer = assumed === FALSE ? "unsat" : this.#sat.solve(literals, { conflicts });
      if (answer === "sat") return this.#isSkeleton ? "unknown" : this.#model();
      return this.#isCut ? "unknown" : answer;
    } catch (error) {
      if (error instanceof Unsupported) return "unknown";
      throw error;
    }
  }

  #model(): Assignment {
    const trueNodes = new Set(this.#cnf.variableNodes.filter((node) => this.#sat.value(this.#cnf.variableOf(node))));
    const bits = new Evaluator(this.#blaster.target, { boolean: (node) => trueNodes.has(node), integer: () => 0n });
    const lifted = this.#blaster.lift(bits);
    // a variable that was not translated is 0 there, which may be outside its range, and then a divisor
    const { integers } = this.#table;
    return new Evaluator(this.#table, {
      boolean: (node) => lifted.truth((node * 2) as Term), // the positive literal of a node
      integer: (variable) => {
        const [value, { low, high }] = [lifted.integer(variable), integers.range(integers.variableTerm(variable))];
        return low !== null && value < low ? low : high !== null && value > high ? high : value;
      },
    });
  }
}
