// The default solver for formulas with integers: a portfolio of bit-blasting and Z3.
import { tuning } from "../runtime/index.ts";
import { blastingSolver } from "./blasting-solver.ts";
import { takeTurns } from "./portfolio.ts";
import type { SatOptions } from "./sat-solver.ts";
import { type Answer, budgetSpent, type CheckLimits, type Solver } from "./solver.ts";
import { SolverUnavailable } from "./solver-unavailable.ts";
import { FALSE, type Term, type TermTable } from "./term/term-table.ts";
import { z3Solver } from "./threads/threads.node.ts";

export interface ArithmeticOptions extends Pick<SatOptions, "isProving"> {
  /** The limit of Z3's memory. */
  readonly megabytes?: number;
  /** Z3 gets the first turn, also for narrow integers. */
  readonly prefersZ3?: boolean | undefined;
}

/** Decides terms with integers by several solvers that take turns, starting with the last winner.
 *  - If no variable needs more than `maxBlastedBits`, they are exact bit-blasting and Z3, so easy problems never load
 *    Z3.
 *  - Otherwise they are Z3 and two propositional approximations (see `Precision`), with exact bit-blasting as the last
 *    resort. */
export class ArithmeticSolver implements Solver {
  readonly #table: TermTable;
  readonly #exactBits: Solver;
  readonly #z3: Solver;
  readonly #approximations: readonly Solver[];
  readonly #prefersZ3: boolean;
  /** The solver that answered last, and so gets the first turn. */
  #leader: Solver;
  /** Whether any answer has come from Z3, which the report must then name. */
  #trustsZ3 = false;

  constructor(table: TermTable, options: ArithmeticOptions) {
    this.#table = table;
    this.#exactBits = blastingSolver(table, "exact", options.isProving);
    this.#z3 = lazyZ3(table, options);
    this.#approximations = [blastingSolver(table, "skeleton", options.isProving), blastingSolver(table, "small")];
    this.#prefersZ3 = options.prefersZ3 === true;
    this.#leader = this.#isWide || this.#prefersZ3 ? this.#z3 : this.#exactBits;
  }

  get name(): string {
    return (this.#trustsZ3 || this.#isWide ? this.#z3 : this.#exactBits).name;
  }

  get #isWide(): boolean {
    return this.#table.integers.width > tuning.integers.maxBlastedBits;
  }

  get #all(): readonly Solver[] {
    return [this.#exactBits, this.#z3, ...this.#approximations];
  }

  assert(term: Term): void {
    for (const solver of this.#all) solver.assert(term);
  }

  async check(assumptions: readonly Term[], limits: CheckLimits = {}): Promise<Answer> {
    if (assumptions.includes(FALSE)) return { kind: "unsat", core: [FALSE] };
    const solvers = this.#isWide ? [this.#z3, ...this.#approximations] : [this.#exactBits, this.#z3];
    solvers.sort((a, b) => Number(b === this.#leader) - Number(a === this.#leader));
    // once Z3 has overtaken bit-blasting, deeper queries seldom turn that round
    const hasOvertaken = this.#leader === this.#z3 && !this.#isWide && !this.#prefersZ3;
    const favoured = hasOvertaken ? this.#z3 : undefined;
    const { winner, answer } = await takeTurns(solvers, assumptions, limits, { main: this.#z3, favoured });
    this.#leader = winner ?? this.#leader;
    this.#trustsZ3 ||= winner === this.#z3;
    const gaveUp = answer.kind === "unknown" && answer.reason === "incomplete" && answer.detail !== budgetSpent.detail;
    if (!gaveUp || !this.#isWide || this.#table.integers.width === Infinity) return answer;
    return this.#exactBits.check(assumptions, limits);
  }

  statistics(): Readonly<Record<string, number>> {
    const total = (key: string): number => this.#all.reduce((sum, solver) => sum + (solver.statistics()[key] ?? 0), 0);
    return { ...this.#leader.statistics(), seconds: total("seconds"), checks: total("checks") };
  }

  dispose(): void {
    for (const solver of this.#all) solver.dispose();
  }
}

/** Returns a solver that loads Z3 at its first check. A missing Z3 is an error only if an integer is unbounded. */
function lazyZ3(table: TermTable, options: ArithmeticOptions): Solver {
  const pending: Term[] = [];
  let z3: Solver | undefined;
  return {
    name: "z3-wasm",
    assert: (term) => void pending.push(term),
    async check(assumptions, limits) {
      try {
        z3 ??= await z3Solver(table, options);
      } catch (error) {
        if (!(error instanceof SolverUnavailable) || table.integers.width === Infinity) throw error;
        return { kind: "unknown", reason: "incomplete", detail: error.message };
      }
      for (const term of pending.splice(0)) z3.assert(term);
      return z3.check(assumptions, limits);
    },
    statistics: () => z3?.statistics() ?? {},
    dispose: () => z3?.dispose(),
  };
}
