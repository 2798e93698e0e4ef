// The diagrams hold every state, so they ignore VIEW and SYMMETRY. A declaration without a value is still an error.
import { effectOf, mayHaveOther } from "../../core/ir/effects.ts";
import type { Expr, NamedExpr, Problem, Program } from "../../core/ir/ir.ts";
import { EvaluationError } from "../../semantics/evaluator/index.ts";
import { isUnsupported } from "../../../encodings/tla/index.ts";
import type { Verdict } from "../../semantics/verdict/verdict.ts";
import { close, type Part, unfoldFully } from "../../frontend/config/part.ts";
import { tuning } from "../../runtime/index.ts";
import { ConcreteSteps } from "../shared/states/concrete-steps.ts";
import { pathToError } from "./find-errors.ts";
import { ZERO } from "./node-table.ts";
import { incomplete } from "./pace.ts";
import type { Reachability } from "./reachability.ts";
import type { Diagram } from "./state-sets.ts";

/** Whether the value of an expression may depend on more than the state, or its evaluation may change something. */
export const hasEffect = mayHaveOther(["print", "assert", "outside", "property"]);

/** Returns null if the VIEW has a value in every state of the closed diagram, and otherwise its error or `unknown`. */
export function viewError(problem: Problem, view: NamedExpr, reachability: Reachability): Verdict | null {
  const { best } = reachability;
  const failing = failingStates(best, problem.program, view);
  const suspects = hasEffect(problem.program, view.expr) ? [] : [failing ?? ZERO, best.root];
  const error = errorInDrawn({ ...problem, view }, suspects, reachability);
  if (error !== null || failing === ZERO) return error;
  return incomplete(`decision diagrams cannot show that VIEW ${view.name} has a value in every state`);
}

function errorInDrawn(problem: Problem, among: readonly number[], reachability: Reachability): Verdict | null {
  const { best, domains, initial } = reachability;
  const { sets } = best;
  const steps = new ConcreteSteps(problem, 1);
  for (const set of among.filter((one) => one !== ZERO))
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

/** Returns the states in which the VIEW has no value; null if they are not known. */
function failingStates({ sets, root }: Diagram, program: Program, view: NamedExpr): number | null {
  const { relations } = sets;
  const { circuit } = relations;
  const parts = fallibleParts(program, { expr: view.expr, frames: [] });
  if (parts.some((part) => hasEffect(program, part))) return null;
  try {
    return sets.image(root, relations.test({ term: circuit.terms.any(parts.map((part) => circuit.failureOf(part))) }));
  } catch (error) {
    if (isUnsupported(error)) return null;
    throw error;
  }
}

/** Returns the elements of nested tuples, except `TLCGet("level")`, which always has a value. */
function fallibleParts(program: Program, part: Part): readonly Expr[] {
  const { expr, frames } = unfoldFully(program, part);
  if (expr.kind === "tuple") return expr.elements.flatMap((one) => fallibleParts(program, { expr: one, frames }));
  const isLevel = expr.kind === "builtin" && expr.operator === "TLCGet" && effectOf(expr) === "level";
  return isLevel ? [] : [close({ expr, frames })];
}
