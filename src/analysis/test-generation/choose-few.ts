import type { Goal } from "./goal.ts";
import type { Edge } from "./state-graph.ts";

/** A behaviour, and the goals that it covers. */
export interface Choice {
  readonly steps: readonly Edge[];
  readonly covers: readonly Goal[];
}

/** Selects a few behaviours that together cover all goals, shortest first. `found` has a shortest behaviour for each
 *  goal. This is a greedy set cover: it takes the longest behaviours first, since they cover other goals on their way,
 *  and then drops the redundant ones. A behaviour that would take the total beyond `maxSteps` is left out, so
 *  under that limit the witnesses come first, and then the `essential` goals. */
export function chooseFew(
  found: ReadonlyMap<Goal, readonly Edge[]>,
  coveredBy: (steps: readonly Edge[]) => readonly Goal[],
  maxSteps: number,
  essential: ReadonlySet<Goal>,
): readonly Choice[] {
  const uncovered = new Set(found.keys());
  const chosen: Choice[] = [];
  let room = maxSteps;
  const longestFirst = [...found].sort(([, a], [, b]) => b.length - a.length);
  const witnesses = maxSteps < Infinity ? longestFirst.filter(([{ kind }]) => kind === "witness") : [];
  const preferred = maxSteps < Infinity ? longestFirst.filter(([goal]) => essential.has(goal)) : [];
  for (const [goal, steps] of [...witnesses, ...preferred, ...longestFirst]) {
    if (steps.length > room || !uncovered.delete(goal)) continue;
    room -= steps.length;
    const covers = coveredBy(steps);
    for (const covered of covers) uncovered.delete(covered);
    chosen.push({ steps, covers });
  }
  return withoutRedundant(chosen)
    .reverse()
    .sort((a, b) => a.steps.length - b.steps.length);
}

/** Drops, in order, each behaviour whose goals are all covered by the behaviours that remain. */
function withoutRedundant(chosen: readonly Choice[]): Choice[] {
  const timesCovered = new Map<Goal, number>();
  const count = (goal: Goal): number => timesCovered.get(goal) ?? 0;
  for (const { covers } of chosen) for (const goal of covers) timesCovered.set(goal, count(goal) + 1);
  const needed: Choice[] = [];
  for (const choice of chosen) {
    const isRedundant = choice.covers.every((goal) => count(goal) > 1);
    if (isRedundant) for (const goal of choice.covers) timesCovered.set(goal, count(goal) - 1);
    else needed.push(choice);
  }
  return needed;
}
