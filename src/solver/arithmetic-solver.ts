import { tuning } from "../runtime/index.ts";
import { blastingSolver } from "./blasting-solver.ts";
import { takeTurns } from "./portfolio.ts";
import { type SatOptions, satSolver } from "./sat-solver.ts";
import { type Answer, budgetSpent, type CheckLimits, deadlineOf, type Solver, timeLimitOf } from "./solver.ts";
import { SolverUnavailable } from "./solver-unavailable.ts";
import type { Term, TermTable } from "./term/term-table.ts";
import { z3Solver } from "./threads.node.ts";

export interface ArithmeticOptions extends Pick<SatOptions, "isProving"> {
  readonly megabytes?: number;
}

/** Decides terms with integers. The widest variable selects the method: up to `maxBlastedBits`, bit-blasting and Z3 take
 *  turns, the last winner first, so easy problems never load Z3. Wider ranges are blasted only if Z3 gives up or is
 *  unavailable, and unbounded ones never. */
export class ArithmeticSolver implements Solver {
  readonly #table: TermTable;
  readonly #bits: Solver;
  readonly #z3: Solver;
  #leader: Solver;
  #trustsZ3 = false;

  constructor(table: TermTable, options: ArithmeticOptions) {
    this.#table = table;
    this.#bits = blastingSolver(table, (terms) => satSolver(terms, { isProving: options.isProving }));
    this.#z3 = lazyZ3(table, options);
    this.#leader = this.#bits;
  }

  get name(): string {
    return (this.#trustsZ3 ? this.#z3 : this.#bits).name;
  }

  get isApart(): boolean {
    return this.#leader === this.#z3;
  }

  assert(t: Term): void {
    this.#bits.assert(t);
    this.#z3.assert(t);
  }

  async check(assumptions: readonly Term[], limits: CheckLimits = {}): Promise<Answer> {
    const { maxBlastedBits, loserShare } = tuning.integers;
    if (this.#table.integers.width > maxBlastedBits) return this.#checkWide(assumptions, limits);
    const order = this.#leader === this.#bits ? [this.#bits, this.#z3] : [this.#z3, this.#bits];
    const { winner, answer } = await takeTurns(order, assumptions, limits, this.#trustsZ3 ? loserShare : 1);
    this.#leader = winner ?? this.#leader;
    this.#trustsZ3 ||= winner === this.#z3;
    return answer;
  }

  async #checkWide(assumptions: readonly Term[], limits: CheckLimits): Promise<Answer> {
    this.#leader = this.#z3;
    this.#trustsZ3 = true;
    const deadline = deadlineOf(limits);
    const answer = await this.#z3.check(assumptions, limits);
    const gaveUp = answer.kind === "unknown" && answer.reason === "incomplete" && answer.detail !== budgetSpent.detail;
    if (!gaveUp || this.#table.integers.width === Infinity) return answer;
    return this.#bits.check(assumptions, { ...limits, ...timeLimitOf(deadline) });
  }

  statistics(): Readonly<Record<string, number>> {
    const total = (key: string): number => (this.#bits.statistics()[key] ?? 0) + (this.#z3.statistics()[key] ?? 0);
    return { ...this.#leader.statistics(), seconds: total("seconds"), checks: total("checks") };
  }

  dispose(): void {
    this.#bits.dispose();
    this.#z3.dispose();
  }
}

/** Z3, loaded by the first check. Its absence is an error only if an integer is unbounded. */
function lazyZ3(table: TermTable, options: ArithmeticOptions): Solver {
  const pending: Term[] = [];
  let z3: Solver | undefined;
  return {
    name: "z3-wasm",
    assert: (t) => void pending.push(t),
    async check(assumptions, limits) {
      try {
        z3 ??= await z3Solver(table, options);
      } catch (error) {
        if (!(error instanceof SolverUnavailable) || table.integers.width === Infinity) throw error;
        return { kind: "unknown", reason: "incomplete", detail: error.message };
      }
      for (const t of pending.splice(0)) z3.assert(t);
      return z3.check(assumptions, limits);
    },
    statistics: () => z3?.statistics() ?? {},
    dispose: () => z3?.dispose(),
  };
}
