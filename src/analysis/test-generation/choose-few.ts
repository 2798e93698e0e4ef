import type { Goal } from "./goal.ts";
import type { Edge } from "./state-graph.ts";

/** A behaviour, and the goals that it covers. */
interface Choice {
  readonly steps: readonly Edge[];
  readonly covers: readonly Goal[];
}

/** Selects a few behaviours that together cover all goals, shortest first. `found` has a shortest behaviour for each
 *  goal. This is a greedy set cover: it takes the longest behaviours first, since they cover other goals on their way,
 *  and then drops the redundant ones. */
export function chooseFew(
  found: ReadonlyMap<Goal, readonly Edge[]>,
  coveredBy: (steps: readonly Edge[]) => readonly Goal[],
): readonly Choice[] {
  const uncovered = new Set(found.keys());
  const chosen: Choice[] = [];
  for (const [goal, steps] of [...found].sort(([, a], [, b]) => b.length - a.length)) {
    if (!uncovered.delete(goal)) continue;
    const covers = coveredBy(steps);
    for (const one of covers) uncovered.delete(one);
    chosen.push({ steps, covers });
  }
  const count = new Map<Goal, number>();
  for (const { covers } of chosen) for (const goal of covers) count.set(goal, (count.get(goal) ?? 0) + 1);
  const needed = chosen.filter(({ covers }) => {
    const isRedundant = covers.every((goal) => (count.get(goal) ?? 0) > 1);
    if (isRedundant) for (const goal of covers) count.set(goal, (count.get(goal) ?? 0) - 1);
    return !isRedundant;
  });
  return needed.reverse();
}
