import type { Check } from "../../core/ir/ir.ts";
import type { Trace } from "../../core/trace/index.ts";
import { verdictOf } from "../../eval/verdict/conclude.ts";
import { silentReporter } from "../../eval/verdict/report.ts";
import { LimitReached, tuning } from "../../runtime/index.ts";
import { GoalTable, problemOfGoals, searchGoals, withinConstraints } from "../goals/index.ts";
import type { Generation } from "./generation.ts";

/** Searches for the missing actions, premises and witnesses: by guided search, which sees how near each is to being
 *  true, and then by bounded model checking, for those that need exact data. */
export async function searchFormulas(generation: Generation): Promise<void> {
  const { problem, tracker, stepper, length, seed, budget } = generation;
  const formulas = tracker.missing.flatMap((goal) => tracker.formulas.get(goal) ?? []);
  const goals = formulas.map((formula) => withinConstraints(problem, formula));
  const table = new GoalTable(problem, goals, length);
  await searchGoals(table, {
    budget: budget.child({ timeShare: 0.5 }),
    seed,
    workSeconds: tuning.tests.guided.seconds,
    shortens: true,
  });
  const traces = [
    ...goals.flatMap((goal) => table.traceOf(goal) ?? []),
    ...(await boundedTraces(generation, table.open)),
  ];
  for (const { states } of traces) for (const edge of stepper.retakeAll(states) ?? []) tracker.recordStep(edge);
}

/** Returns counterexamples to as many of the checks as its share of work allows. */
async function boundedTraces(
  { problem, length, seed, budget }: Generation,
  checks: readonly Check[],
): Promise<readonly Trace[]> {
  const { bounded } = tuning.tests;
  const options = {
    length: Math.min(length, bounded.length),
    budget: budget.child({ workSeconds: bounded.seconds }),
    seed,
    maxErrors: 1,
    view: null,
    solver: "auto",
    encoding: "auto",
    crossCheck: false,
  };
  const traces: Trace[] = [];
  try {
    for (let open = checks; open.length > 0 && options.budget.spent() === null; ) {
      const { checkBounded } = await import("../../engines/bmc/index.ts");
      const verdict = verdictOf(await checkBounded(problemOfGoals(problem, open), options, silentReporter));
      if (verdict.kind !== "violated") break;
      traces.push(verdict.trace);
      open = open.filter(({ name }) => name !== verdict.property);
    }
  } catch (error) {
    if (!(error instanceof LimitReached)) throw error;
  }
  return traces;
}
