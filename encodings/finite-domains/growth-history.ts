import { countBits, sameShape, type Shape } from "./shape.ts";

/** For each widening of some domains, oldest first: the variables that grew. */
export type GrowthHistory = readonly (readonly number[])[];

/** Returns the variables whose shapes differ. */
export const grownVariables = (before: readonly Shape[], after: readonly Shape[]): readonly number[] =>
  [...after.keys()].filter((v) => !sameShape(before[v], after[v]));

/** The later half of a history is divided into this many periods. */
const periods = 4;

/** Returns the variable that is most likely unbounded: one that grew in most periods of the later half of the history.
 *  Among those, a counter precedes the messages that carry it, and then the smallest comes first. */
export function steadiestVariable(history: GrowthHistory, shapes: readonly Shape[]): number {
  const recent = history.slice(history.length >> 1);
  const active = shapes.map(() => new Set<number>());
  for (const [i, variables] of recent.entries())
    for (const v of variables) active[v].add(Math.floor((i * periods) / recent.length));
  const bits = shapes.map(countBits);
  const ranks = shapes.map((shape, v) => 2 * active[v].size + (hasFixedSize(shape) ? 1 : 0));
  return [...shapes.keys()].sort((a, b) => ranks[b] - ranks[a] || bits[a] - bits[b])[0];
}

const hasFixedSize = ({ set, function: f }: Shape): boolean =>
  set === null && (f === null || f.cells.every(({ sure, value }) => sure && hasFixedSize(value)));
