import type { TermTable } from "./term/term-table.ts";
import { absurd } from "../base/invariant.ts";
import type { ArithmeticOptions } from "./arithmetic-solver.ts";
import { autoSolver } from "./auto-solver.ts";
import { type SatOptions, satSolver } from "./sat-solver.ts";
import { selfChecking } from "./self-checking.ts";
import { doubleChecked } from "./external/double-checked.ts";
import { portfolioSolver } from "./portfolio.ts";
import type { Solver } from "./solver.ts";
import type { SolverName } from "./names.ts";
import { dimacsSolver, smtLibSolver, z3Solver } from "./threads/threads.node.ts";

export interface SolverOptions extends SatOptions, Pick<ArithmeticOptions, "prefersZ3"> {
  /** Memory limit of embedded Z3. Default 1800; its WebAssembly has 2048. */
  readonly megabytes?: number;
  /** Check every model and every core. Default true. */
  readonly selfCheck?: boolean;
}

/** The solver of this name over the terms of `table`. Throws `SolverUnavailable` if its program is not on PATH. */
export async function createSolver(name: SolverName, table: TermTable, options: SolverOptions = {}): Promise<Solver> {
  const solver = await bare(name, table, options);
  return options.selfCheck === false ? solver : selfChecking(solver);
}

async function bare(name: SolverName, table: TermTable, options: SolverOptions): Promise<Solver> {
  const core = (terms: TermTable): Solver => satSolver(terms, options);
  switch (name) {
    case "auto":
      return autoSolver(table, options, core);
    case "z3":
      return z3Solver(table, options);
    case "sat":
      return core(table);
    case "portfolio": {
      const z3 = await z3Solver(table, options);
      return autoSolver(table, options, (terms) => portfolioSolver([satSolver(terms), z3]));
    }
    case "z3-native":
    case "cvc5":
      return doubleChecked(smtLibSolver(name, table), autoSolver(table, options));
    case "cadical":
    case "kissat":
    case "minisat":
      return doubleChecked(dimacsSolver(name, table), satSolver(table));
    default:
      return absurd(name);
  }
}
