import { tuning } from "../../runtime/index.ts";
import { GoalTable, searchGoals, withinConstraints } from "../goals/index.ts";
import type { Generation } from "./generation.ts";
import { actionOf } from "./step-tests.ts";

/** Searches for the missing actions, premises and witnesses by guided search, which sees how near each is to being true. */
export async function searchFormulas({ problem, tracker, stepper, length, seed, budget }: Generation): Promise<void> {
  const formulas = tracker.missing.flatMap((goal) => tracker.formulas.get(goal) ?? []);
  const goals = formulas.map((formula) => withinConstraints(problem, formula));
  const table = new GoalTable(problem, goals, length);
  await searchGoals(table, { budget, seed, workSeconds: tuning.tests.guided.seconds, shortens: true });
  for (const [i, goal] of goals.entries()) {
    const trace = table.traceOf(goal);
    if (trace === null) continue;
    for (const edge of stepper.retakeVia(trace.states, problem.program, actionOf(formulas[i])))
      tracker.recordStep(edge);
  }
}
