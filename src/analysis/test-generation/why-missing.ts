import { remember } from "../../base/remember.ts";
import type { Sources } from "../../core/diagnostic/index.ts";
import { abandonAfter, tuning, workwatch } from "../../runtime/index.ts";
import { type DisabledAction, disabledActions, disabledInner, type Label, makeScene } from "../explain/index.ts";
import type { Generation } from "./generation.ts";
import type { Goal } from "./goal.ts";
import type { StateNode } from "./state-graph.ts";

/** The maximum number of states in which an action is examined. */
const maxStates = 50;

/** Explains why the actions among the goals are disabled, each in the sampled state that satisfies most of its guard.
 *  For a pair, only states after the first action count. The goals take turns, until the work or the time is spent. */
export function whyMissing(
  { problem: { program, next }, tracker, budget }: Generation,
  sources: Sources,
  goals: readonly Goal[],
  states: readonly StateNode[],
): ReadonlyMap<Goal, DisabledAction> {
  const worked = workwatch();
  const reasons = new Map<Goal, DisabledAction>();
  const sampleAfter = remember((action: string | null): readonly StateNode[] => {
    const candidates = action === null ? states : states.filter(({ before }) => before.has(action));
    const stride = Math.ceil(candidates.length / maxStates);
    return candidates.filter((_, i) => i % stride === 0);
  }, new Map<string | null, readonly StateNode[]>());
  for (let turn = 0; turn < maxStates; turn++)
    for (const goal of goals.filter(({ kind }) => kind === "action")) {
      const left = tuning.tests.explanations.seconds - worked();
      if (left <= 0 || budget.spent() !== null) return reasons;
      const state = sampleAfter(goal.after).at(turn);
      if (state === undefined) continue;
      const scene = makeScene(program, sources, state.values, null, state.depth + 1);
      // the test of each label is a point at which a long explanation can stop
      const isWanted = ({ name }: Label): boolean => name === goal.name && budget.spent() === null;
      const explain = (): readonly DisabledAction[] =>
        tracker.isInner(goal)
          ? disabledInner(scene, next, goal.name)
          : disabledActions(scene, { expr: next, frames: [] }, isWanted);
      const reason = abandonAfter(left, explain)?.at(0);
      if (reason !== undefined && reason.passed > (reasons.get(goal)?.passed ?? -1)) reasons.set(goal, reason);
    }
  return reasons;
}
