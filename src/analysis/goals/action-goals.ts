import { call, literal } from "../../core/ir/build.ts";
import type { Problem } from "../../core/ir/ir.ts";
import { definitionKey, keyOf, namedActions } from "../../semantics/problem/named-actions.ts";
import { takenDefinition } from "../../semantics/problem/taken-action.ts";
import type { Goal } from "./goal.ts";

/** Returns a goal for each named action: a step on which Next takes it. */
export function actionGoals(problem: Problem): readonly Goal[] {
  if (problem.next === null) return [];
  return namedActions(problem.program, problem.next).map(({ name, span }) => {
    const key = keyOf({ name, span });
    const taken = takenDefinition(problem, (definition) => definitionKey(definition) === key);
    // a disjunct that primes nothing, such as `Off == FALSE`, can be a step only if there are no variables
    const { expr, isPartial } = taken ?? { expr: literal(false), isPartial: problem.program.variables.length === 0 };
    return { kind: "action", name, span, negations: [{ about: "step", expr: call("~", expr) }], isPartial };
  });
}
