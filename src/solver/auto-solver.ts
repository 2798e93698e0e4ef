import { hasIntegers } from "./term/has-integers.ts";
import type { Term, TermTable } from "./term/term-table.ts";
import { satSolver } from "./sat-solver.ts";
import type { Answer, CheckLimits, Solver } from "./solver.ts";
import { type ArithmeticOptions, ArithmeticSolver } from "./arithmetic-solver.ts";

/** The propositional core as long as no integer comparison occurs; from the first one on `ArithmeticSolver`, which then
 *  gets everything asserted so far. `propositional` stands in for the core (a portfolio). */
export function autoSolver(
  table: TermTable,
  options: ArithmeticOptions,
  propositional: (table: TermTable) => Solver = satSolver,
): Solver {
  return new AutoSolver(table, options, propositional(table));
}

class AutoSolver implements Solver {
  readonly #table: TermTable;
  readonly #options: ArithmeticOptions;
  readonly #propositional: Solver;
  readonly #marks = { seen: new Uint8Array(0) };
  readonly #asserted: Term[] = [];
  #current: Solver;

  constructor(table: TermTable, options: ArithmeticOptions, propositional: Solver) {
    this.#table = table;
    this.#options = options;
    this.#propositional = propositional;
    this.#current = propositional;
  }

  get name(): string {
    return this.#current.name;
  }

  assert(t: Term): void {
    this.#solverFor([t]).assert(t);
    this.#asserted.push(t);
  }

  check(assumptions: readonly Term[], limits: CheckLimits = {}): Promise<Answer> {
    return this.#solverFor(assumptions).check(assumptions, limits);
  }

  #solverFor(terms: readonly Term[]): Solver {
    if (this.#current === this.#propositional && hasIntegers(this.#table, terms, this.#marks)) {
      this.#current = new ArithmeticSolver(this.#table, this.#options);
      for (const t of this.#asserted) this.#current.assert(t);
      this.#propositional.dispose();
    }
    return this.#current;
  }

  statistics(): Readonly<Record<string, number>> {
    const { seconds = 0, checks = 0 } = this.#current === this.#propositional ? {} : this.#propositional.statistics();
    const own = this.#current.statistics();
    return { ...own, seconds: (own.seconds ?? 0) + seconds, checks: (own.checks ?? 0) + checks };
  }

  dispose(): void {
    this.#current.dispose();
  }
}
