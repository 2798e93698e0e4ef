import { call, literal } from "../../core/ir/build.ts";
import type { Problem } from "../../core/ir/ir.ts";
import { type Action, definitionKey, listActions, takenDefinition } from "../../semantics/actions/index.ts";
import type { Goal } from "./goal.ts";

/** Returns a goal for each action of Next. */
export function actionGoals(problem: Problem): readonly Goal[] {
  return listActions(problem).map((action) => actionGoal(problem, action));
}

/** Returns the goal of a step on which Next takes the action. */
export function actionGoal(problem: Problem, { name, span, key }: Pick<Action, "name" | "span" | "key">): Goal {
  const taken = takenDefinition(problem, (definition) => definitionKey(definition) === key);
  // a disjunct that primes nothing, such as `Off == FALSE`, can be a step only if there are no variables
  const { expr, isPartial } = taken ?? { expr: literal(false), isPartial: problem.program.variables.length === 0 };
  return { kind: "action", name, span, negations: [{ about: "step", expr: call("~", expr) }], isPartial };
}
