import type { QuantifiedSolver } from "./quantified.ts";

/** Pages have no thread for it: nothing is refuted. */
export const quantifiedSolver = (): Promise<QuantifiedSolver> =>
  Promise.resolve({
    refutes: () => Promise.resolve(false),
    unsatCore: () => Promise.resolve(null),
    solveHorn: () => Promise.resolve(null),
    dispose: () => {},
  });
