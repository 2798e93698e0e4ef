import type { Diagnostic } from "../../core/diagnostic/index.ts";
import { checksOf, withoutChecks } from "../../core/ir/checks-of.ts";
import type { Check, Problem } from "../../core/ir/ir.ts";
import type { Trace } from "../../core/trace/trace.ts";
import { createLevelled, truthOf } from "../../semantics/evaluator/index.ts";
import { engineDiagnostic } from "../../semantics/verdict/catalogue.ts";
import { type Budget, tuning } from "../../runtime/index.ts";
import type { Goal } from "./goal.ts";
import { GoalTable } from "./goal-table.ts";
import { searchGoals } from "./search-goals.ts";

/** Searches briefly without the constraints, and names the one that cuts off each replayed trace to a goal (W615). */
export async function hidingConstraints(
  problem: Problem,
  goals: readonly Goal[],
  budget: Budget,
): Promise<readonly Diagnostic[]> {
  if (goals.length === 0 || checksOf(problem, "restriction").length === 0) return [];
  const table = new GoalTable(withoutChecks(problem, "restriction"), goals);
  await searchGoals(table, { budget, workSeconds: tuning.goals.unconstrained, shortens: true });
  return goals.flatMap((goal) => {
    const trace = table.traceOf(goal);
    const constraint = trace && firstFalseConstraint(problem, trace);
    if (trace === null || constraint === null) return [];
    const named = `${constraint.about === "step" ? "ACTION_CONSTRAINT" : "CONSTRAINT"} ${constraint.name}`;
    const words = { name: goal.name, steps: trace.states.length - 1, constraint: named };
    return [engineDiagnostic("W615", words, constraint.span)];
  });
}

function firstFalseConstraint(problem: Problem, { states }: Trace): Check | null {
  const { evaluator, atLevel } = createLevelled(problem.program, { writesFiles: () => false });
  for (const [i, { values }] of states.entries())
    for (const check of checksOf(problem, "restriction")) {
      const isStep = check.about === "step";
      if (isStep && i === 0) continue;
      atLevel(isStep ? i : i + 1);
      if (truthOf(evaluator, check, isStep ? states[i - 1].values : values, isStep ? values : null) === false)
        return check;
    }
  return null;
}
