// The names of the solvers, as options and reports use them.
/** Solvers that are programs on PATH. */
const programNames = ["z3-native", "cvc5", "cadical", "kissat", "minisat"] as const;

/**
 * The names that `--solver` accepts. `auto` is the SAT solver until integers occur, then `ArithmeticSolver`;
 * `portfolio` runs both. The others are programs on PATH, of which the SAT solvers reject integers.
 */
export const solverNames = ["auto", "z3", "sat", "portfolio", ...programNames] as const;
export type SolverName = (typeof solverNames)[number];

export const isSolverName = (name: string): name is SolverName => solverNames.some((known) => known === name);

/** Whether a solver name in a report means an external program whose answers were not confirmed. */
export const isProgram = (name: string): boolean => programNames.some((known) => known === name);

/** Whether the solver that a report names decides unbounded integers. */
export const knowsIntegers = (name: string): boolean => /^(z3|cvc5)/.test(name);
