// The diagrams hold every state, so they ignore VIEW and SYMMETRY. A declaration without a value is still an error.
import type { NamedExpr, Problem } from "../../core/ir/ir.ts";
import { EvaluationError } from "../../eval/explicit/index.ts";
import { isUnsupported } from "../../eval/symbolic/index.ts";
import { limitOrError } from "../../eval/verdict/limit-verdict.ts";
import type { Verdict } from "../../eval/verdict/verdict.ts";
import { tuning } from "../../runtime/index.ts";
import { declaredPermutations } from "../../transforms/symmetry/symmetry.ts";
import { ConcreteSteps } from "./concrete-steps.ts";
import { pathToError } from "./find-errors.ts";
import { ZERO } from "./node-table.ts";
import type { Reachability } from "./reachability.ts";
import type { Diagram } from "./state-sets.ts";

export function symmetryError(problem: Problem): Verdict | null {
  try {
    declaredPermutations(problem);
    return null;
  } catch (error) {
    if (error instanceof EvaluationError) return limitOrError(error.diagnostic, -1);
    throw error;
  }
}

/** Returns the error of a VIEW that cannot be evaluated in a state of the closed diagram. If the symbolic evaluator
 *  does not support the VIEW, only drawn states are tested. */
export function viewError(problem: Problem, view: NamedExpr, { best, domains, initial }: Reachability): Verdict | null {
  const { sets, root } = best;
  const steps = new ConcreteSteps({ ...problem, view }, 1);
  for (const set of [failingStates(best, view), root].filter((one) => one !== ZERO))
    for (let drawn = 0; drawn < tuning.diagrams.samples.min; drawn++) {
      const vector = sets.draw(set, steps.random);
      try {
        steps.tools.identity.of(domains.decode(vector));
      } catch (error) {
        if (!(error instanceof EvaluationError)) throw error;
        const goal = sets.of([vector]);
        const path = pathToError(sets, sets.of(initial), (some) => sets.intersection(some, goal));
        return steps.verdictOf(
          path.slice(0, -1).map((one) => domains.decode(one)),
          { kind: "view" },
        );
      }
    }
  return null;
}

function failingStates({ sets, root }: Diagram, view: NamedExpr): number {
  const { relations } = sets;
  try {
    return sets.image(root, relations.test({ term: relations.circuit.failureOf(view.expr) }));
  } catch (error) {
    if (isUnsupported(error)) return ZERO;
    throw error;
  }
}
