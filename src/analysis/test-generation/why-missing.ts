import type { Sources } from "../../core/diagnostic/index.ts";
import type { Expr, Program } from "../../core/ir/ir.ts";
import { type DisabledAction, disabledActions, makeScene } from "../explain/index.ts";
import type { Goal } from "./goal.ts";
import type { Found } from "./state-graph.ts";

/** States in which an action is looked at, at most. */
const looked = 50;

/** What keeps the action of a goal from being taken, in the state where it comes nearest; of a pair, after its first action.
 *  Null where there is no such state, and for a branch. */
export function whyMissing(
  program: Program,
  next: Expr,
  sources: Sources,
  { name, after }: Goal,
  states: readonly Found[],
): DisabledAction | null {
  const those = after === null ? states : states.filter(({ before }) => before.has(after));
  const some = those.filter((_, i) => i % Math.ceil(those.length / looked) === 0);
  const found = some.flatMap(({ values, depth }) =>
    disabledActions(makeScene(program, sources, values, null, depth + 1), { expr: next, frames: [] }, (label) => {
      return label.name === name;
    }),
  );
  return found.length === 0 ? null : found.reduce((a, b) => (b.passed > a.passed ? b : a));
}
