import type { Sources } from "../../core/diagnostic/index.ts";
import type { Expr, Program } from "../../core/ir/ir.ts";
import { type DisabledAction, disabledActions, makeScene } from "../explain/index.ts";
import type { Goal } from "./goal.ts";
import type { StateNode } from "./state-graph.ts";

/** The maximum number of states in which an action is examined. */
const maxStates = 50;

/** Explains why a goal's action is disabled, in the sampled state that satisfies most of its guard. For a pair, only
 *  states after the first action count. Null if no such state exists, or for a branch. */
export function whyMissing(
  program: Program,
  next: Expr,
  sources: Sources,
  { name, after }: Goal,
  states: readonly StateNode[],
): DisabledAction | null {
  const candidates = after === null ? states : states.filter(({ before }) => before.has(after));
  const stride = Math.ceil(candidates.length / maxStates);
  const sample = candidates.filter((_, i) => i % stride === 0);
  const reasons = sample.flatMap(({ values, depth }) => {
    const scene = makeScene(program, sources, values, null, depth + 1);
    return disabledActions(scene, { expr: next, frames: [] }, (label) => label.name === name);
  });
  if (reasons.length === 0) return null;
  return reasons.reduce((best, reason) => (reason.passed > best.passed ? reason : best));
}
