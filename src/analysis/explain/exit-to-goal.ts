// Searches forward from the loop of a lasso for the goal that it misses.
import { mayHaveOther } from "../../core/ir/effects.ts";
import type { Expr } from "../../core/ir/ir.ts";
import type { Value } from "../../core/value/index.ts";
import { EvaluationError } from "../../semantics/evaluator/index.ts";
import { abandonAfter, spend, ticks, tuning } from "../../runtime/index.ts";
import { StateIdentity } from "../../engines/shared/states/state-identity.ts";
import type { Scene } from "./scene.ts";

/** Whether an expression may depend on more than the state, or change something, so that no further search may run. */
export const forbidsSearch = mayHaveOther(["print", "assert", "outside"]);

/**
 * Returns the index of the action among `exits` that begins a shortest path from the states of a loop to `goal`.
 * "none": no such path begins with one of them. "unknown": an evaluation fails, or `tuning.budgets.exitToGoal` is spent.
 * It ignores the constraints, so "none" holds for the spec itself.
 */
export function exitToGoal(
  loop: readonly Scene[],
  exits: readonly Expr[],
  next: Expr,
  goal: Expr,
): number | "none" | "unknown" {
  const [{ program, evaluator }] = loop;
  if (forbidsSearch(program, next) || forbidsSearch(program, goal)) return "unknown";
  const identity = new StateIdentity(evaluator, null, []);
  const keyOf = (values: readonly Value[]): string => {
    identity.of(values);
    return identity.words.join();
  };
  const search = (): number | "none" => {
    const seen = new Set(loop.map(({ values }) => keyOf(values)));
    const queue = exits.flatMap((action, exit) => loop.map(({ values }) => ({ from: values, action, exit })));
    for (const { from, action, exit } of queue)
      for (const { values } of evaluator.successors(action, from)) {
        spend(ticks.state);
        const key = keyOf(values);
        if (seen.has(key)) continue;
        if (evaluator.state(goal, values) === true) return exit;
        seen.add(key);
        queue.push({ from: values, action: next, exit });
      }
    return "none";
  };
  try {
    return abandonAfter(tuning.budgets.exitToGoal, search) ?? "unknown";
  } catch (error) {
    if (error instanceof EvaluationError) return "unknown";
    throw error;
  }
}
