/** A solver for first-order logic over any number of elements. */
export interface QuantifiedSolver {
  /** Whether no model satisfies these lines of SMT-LIB; false also where that is not found out. One question at a
   *  time, for `maxSeconds` of work or else `tuning.z3.quantifiedQuery`. */
  refutes(lines: readonly string[], maxSeconds?: number): Promise<boolean>;
  /** The same with these Boolean constants assumed, which occur only as premises. Returns those that the refutation needs, or null without one. */
  unsatCore(lines: readonly string[], assumed: readonly string[], maxSeconds: number): Promise<string[] | null>;
  /** Returns the model of Horn clauses as text; null if they have none, or Spacer finds none in so many work seconds. */
  solveHorn(lines: readonly string[], maxSeconds: number): Promise<string | null>;
  dispose(): void;
}
