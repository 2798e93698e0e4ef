/** The effort of one cross-check. All of it is counted, so the outcome does not depend on the load of the machine. */
export const budget = {
  /** States in all walks together: about as costly as compiling a small spec. */
  states: 240,
  /** Steps of one walk: deep enough for a round of most protocols, and short enough for several walks. */
  length: 40,
  /** Ticks of the explicit evaluator for the walks, and again for each claim that is evaluated on them. */
  ticks: 600_000,
  /** Ticks of one evaluation, so that one costly action or invariant does not starve the others. */
  ticksAtOnce: 150_000,
  /** Lassos on which temporal properties are evaluated. */
  lassos: 48,
  /** Paths that an encoding must admit: each costs a model of the whole formula. More are taken only for new actions. */
  minPaths: 6,
  maxPaths: 16,
  /** Pairs of a cell and an element that are compared in one set or function; a larger one is left unconstrained. */
  comparisons: 20_000,
  /** Conflicts of one such query. Its states are fixed, so propagation nearly always decides it. */
  conflicts: 500,
  /** Z3 takes no limit on conflicts. A query that is cut off tests nothing, and changes no verdict. */
  z3Milliseconds: 2000,
} as const;
