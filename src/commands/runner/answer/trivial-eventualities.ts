import type { Diagnostic } from "../../../core/diagnostic/index.ts";
import { children } from "../../../core/ir/children.ts";
import type { NamedExpr, Problem, Program } from "../../../core/ir/ir.ts";
import { mentionedVariables } from "../../../core/ir/mentioned-variables.ts";
import { isPrimed } from "../../../core/ir/mentions-prime.ts";
import { reachable } from "../../../core/ir/reachable.ts";
import { createEvaluator, EvaluationError } from "../../../semantics/evaluator/index.ts";
import { close, type Part, unfold } from "../../../frontend/config/part.ts";
import type { Model } from "../../../frontend/model/index.ts";
import { valueFlowDiagnostic } from "../../../frontend/value-flow/catalogue.ts";
import { abandonAfter, tuning } from "../../../runtime/index.ts";

/** Warns of each conjunct `<>P` of a property, also under `\A`, whose P holds in every initial state (W364). It reports
 *  nothing if the initial states cannot be enumerated within `tuning.budgets.eventualities`. */
export function trivialEventualities({ request }: Model, { program, init, liveness }: Problem): readonly Diagnostic[] {
  if (request.mutation !== undefined) return []; // the original has reported them
  const goals = liveness.flatMap(({ name, expr }) =>
    goalsOf(program, { expr, frames: [] }).map((goal) => ({ ...goal, property: name })),
  );
  if (init === null || goals.length === 0) return [];
  const evaluator = createEvaluator(program, { writesFiles: () => false });
  const holdingGoals = (): typeof goals => {
    const states = evaluator.initialStates(init);
    return goals.filter(
      ({ expr }) => states.length > 0 && states.every(({ values }) => evaluator.state(expr, values) === true),
    );
  };
  try {
    const result = abandonAfter(tuning.budgets.eventualities, holdingGoals) ?? [];
    return result.map(({ property, span }) => valueFlowDiagnostic("W364", { property }, span));
  } catch (error) {
    if (error instanceof EvaluationError) return []; // the engines report it
    throw error;
  }
}

/** Returns the P of each `<>P`, under its quantifiers, and the location of the whole formula. */
function goalsOf(program: Program, { expr, frames }: Part): readonly Omit<NamedExpr, "name">[] {
  if (expr.kind === "and") return expr.items.flatMap((item) => goalsOf(program, { expr: item, frames }));
  if (expr.kind === "forall")
    return goalsOf(program, { expr: expr.body, frames: [...frames, { kind: "forall", bindings: expr.bindings }] });
  if (expr.kind !== "temporal") {
    const inner = unfold(program, { expr, frames });
    return inner === null ? [] : goalsOf(program, inner);
  }
  if (expr.operator !== "eventually") return [];
  const predicate = close({ expr: expr.arguments[0], frames });
  const isStateLevel = [...reachable(predicate, children)].every(
    (e) => e.kind !== "temporal" && !isPrimed(e) && (e.kind !== "apply" || program.definitions[e.definition].level < 2),
  );
  // A constant formula such as <>TRUE is trivial on purpose.
  return isStateLevel && mentionedVariables(program, predicate).size > 0 ? [{ expr: predicate, span: expr.span }] : [];
}
