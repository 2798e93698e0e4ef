import type { QuantifiedSolver } from "./quantified.ts";

/** A stub for browsers, which have no thread for this solver. It decides nothing, so every query stays unproved. */
export const quantifiedSolver = (): Promise<QuantifiedSolver> =>
  Promise.resolve({
    refutes: () => Promise.resolve(false),
    unsatCore: () => Promise.resolve(null),
    instantiate: () => Promise.resolve({ kind: "unknown" }),
    solveHorn: () => Promise.resolve(null),
    dispose: () => {},
  });
