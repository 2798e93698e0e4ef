import { countBits, sameShape, type Shape } from "./shape.ts";

/** For each widening of some domains, oldest first: the variables that grew. */
export type GrowthHistory = readonly (readonly number[])[];

/** Returns the variables whose shapes differ. */
export const grownVariables = (before: readonly Shape[], after: readonly Shape[]): readonly number[] =>
  [...after.keys()].filter((v) => !sameShape(before[v], after[v]));

/** The later half of a history is divided into this many periods. */
const periods = 4;

/** Returns the variable that is most likely unbounded: one that grew in most periods of the later half of the history.
 *  Among those it is the smallest, such as a counter rather than the messages that carry it. */
export function steadiestVariable(history: GrowthHistory, shapes: readonly Shape[]): number {
  const recent = history.slice(history.length >> 1);
  const active = shapes.map(() => new Set<number>());
  for (const [i, variables] of recent.entries())
    for (const v of variables) active[v].add(Math.floor((i * periods) / recent.length));
  const bits = shapes.map(countBits);
  return [...shapes.keys()].sort((a, b) => active[b].size - active[a].size || bits[a] - bits[b])[0];
}
