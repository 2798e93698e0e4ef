import type { Diagnostic } from "../../core/diagnostic/diagnostic.ts";
import { engineDiagnostic } from "./catalogue.ts";
import { type Untaken, untakenByAll } from "./untaken.ts";

/** How much of a model the random walks have covered. */
export interface Coverage {
  readonly walks: number;
  /** States evaluated, with repetitions. */
  readonly generated: number;
  /** The greatest depth reached, in steps from an initial state. */
  readonly longest: number;
  readonly untaken: readonly Untaken[];
  /** Absent for uniform walks. `cells`: the classes of states seen; `isGrowing`: new ones were still appearing. */
  readonly guided?: { readonly cells: number; readonly isGrowing: boolean };
}

/** The coverage before the first walk. */
export const noCoverage: Coverage = { walks: 0, generated: 0, longest: 0, untaken: [] };

/** Returns the coverage of one or more independent searches. Their cells overlap, so the largest count stands for all. */
export function joinCoverage(all: readonly Coverage[]): Coverage {
  const guided = all.flatMap((one) => one.guided ?? []);
  const cells = Math.max(...guided.map((one) => one.cells));
  return {
    walks: all.reduce((sum, one) => sum + one.walks, 0),
    generated: all.reduce((sum, one) => sum + one.generated, 0),
    longest: Math.max(...all.map((one) => one.longest)),
    untaken: untakenByAll(all.map((one) => one.untaken)),
    ...(guided.length === 0 ? {} : { guided: { cells, isGrowing: guided.some((one) => one.isGrowing) } }),
  };
}

/** Returns W608 for the actions that no walk took. */
export function coverageWarnings({ untaken, generated }: Coverage): readonly Diagnostic[] {
  if (untaken.length === 0 || generated === 0) return [];
  return [engineDiagnostic("W608", { names: untaken.map(({ name }) => name) }, untaken[0].span)];
}
