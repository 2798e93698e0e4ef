import type { Problem } from "../core/ir/ir.ts";
import { namedActions } from "../eval/problem/named-actions.ts";
import type { ActionCount } from "../search/counters.ts";

export { type ActionCount, outDegree } from "../search/counters.ts";

/** Returns the per-action counts of a search, followed by zero counts for the actions that it never took, so that a
 *  coverage report lists every action of Next. */
export function withUntakenActions(
  { program, next }: Problem,
  counted: readonly ActionCount[],
): readonly ActionCount[] {
  const untaken = (next === null ? [] : namedActions(program, next))
    .filter(({ name }) => !counted.some((action) => action.name === name))
    .map(({ name, defined }) => ({ name, span: defined, found: 0, taken: 0 }));
  return [...counted, ...untaken];
}
