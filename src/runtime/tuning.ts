// Every constant that divides effort, with its reason. Durations are work seconds (`work.ts`), not time on the clock.

/** Ticks that each kind of work costs. */
export const ticks = {
  /** One call or loop iteration in the explicit evaluator's generated code, or one element of a set that it lists. */
  explicitStep: 5,
} as const;

export const tuning = {
  scheduler: {
    /** Results are merged after each round: short enough not to delay an answer, long enough that messages cost little. */
    round: 0.05,
    /** A new worker owes no work for this long, so that its start does not hold back the answer of another. */
    warmUp: 0.3,
    /** Between two turns of the event loop, in which messages and Ctrl-C arrive; also between two reports of a worker. */
    slice: 0.02,
  },

  /** In megabytes. */
  memory: {
    /** The default budget as a part of the machine or container: the rest is for Z3 and for other programs. */
    defaultShare: 0.6,
    /** Resident memory beyond the budget, as the guide states it: two Node processes, code, stacks, young objects. */
    overhead: 300,
    /** The smallest heap in which a worker can load the checker and a spec. */
    minHeap: 48,
    /** V8 collects a larger heap too slowly. */
    maxHeap: 8192,
  },

  crossCheck: {
    /** States in all walks together: about as costly as compiling a small spec. */
    states: 240,
    /** Steps of one walk: deep enough for a round of most protocols, and short enough for several walks. */
    length: 40,
    /** Ticks of the explicit evaluator for the walks, and again for each claim that is evaluated on them. */
    ticks: 2_400_000,
    /** Ticks of one evaluation, so that one costly action or invariant does not starve the others. */
    ticksAtOnce: 600_000,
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
  },

  // Engines and solvers

  // Portfolios
} as const;
