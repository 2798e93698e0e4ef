/** The end of a refutation by instances. "saturated": some model satisfies every instance over its own terms, so the
 *  query is probably satisfiable. */
export type Instantiated =
  | { readonly kind: "refuted"; readonly core: readonly string[] }
  | { readonly kind: "saturated"; readonly marked: readonly Marked[] }
  | { readonly kind: "unknown" };

/** A script may define a formula `shown` with predicates `shown0`, `shown1`, ..., to learn their arguments wherever the
 *  saturated model reaches them. A value is 0 or 1 for a formula, an integer, the id of an element, or NaN if unknown. */
export interface Marked {
  readonly marker: string;
  readonly values: readonly number[];
}

/** A solver for quantified first-order formulas, given as lines of SMT-LIB. It takes one query at a time. */
export interface QuantifiedSolver {
  /** Whether the lines are unsatisfiable; also false if that is not decided within `maxSeconds` of work, by default
   *  `tuning.z3.quantifiedQuery`. */
  refutes(lines: readonly string[], maxSeconds?: number): Promise<boolean>;
  /** Like `refutes`, under the assumption of these Boolean constants, which must occur only as premises. Returns those
   *  that the refutation needs, or null if there is no refutation. */
  unsatCore(lines: readonly string[], assumed: readonly string[], maxSeconds: number): Promise<string[] | null>;
  /** Like `unsatCore`, but Talus instantiates the quantifiers, and Z3 gets none. Each `seed` gives another search. */
  instantiate(
    lines: readonly string[],
    assumed: readonly string[],
    maxSeconds: number,
    seed: number,
  ): Promise<Instantiated>;
  /** Solves Horn clauses with Spacer, and returns the model as text; null if there is none, or none is found within
   *  `maxSeconds` of work. */
  solveHorn(lines: readonly string[], maxSeconds: number): Promise<string | null>;
  dispose(): void;
}
