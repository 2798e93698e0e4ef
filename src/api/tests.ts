import type { Checked, Covered } from "../answer/index.ts";
import { noSpan } from "../base/span.ts";
import { cover } from "../analysis/test-generation/index.ts";
import { EvaluationError } from "../eval/explicit/index.ts";
import { type Model, pose } from "../frontend/model/index.ts";
import { runDiagnostic } from "../task/catalogue.ts";
import { begin } from "../task/run.ts";
import { refused } from "../run/answer/refused.ts";
import { hiddenInput } from "../search/hidden-input.ts";
import type { OptionsOf } from "./options.ts";

export type TestsOptions = OptionsOf<"goal" | "depth" | "states">;

/** Generates model-based tests: a small set of behaviours that cover each action, pair of actions or branch. The answer
 *  also lists the uncovered goals. */
export async function tests(model: Model, options: TestsOptions = {}): Promise<Covered | Checked> {
  const run = begin(options);
  const { problem, diagnostics } = pose(model);
  if (problem === null) return refused("tests", model, diagnostics, run);
  const { init, next } = problem;
  if (init === null || next === null)
    return refused("tests", model, [...diagnostics, runDiagnostic("E706", {}, noSpan)], run);
  const { goal = "actions", depth: length = null, states: maxStates = 200_000 } = options;
  const { sources } = model;
  try {
    const report = await run.engine(problem.program, (common) =>
      cover({ ...problem, init, next }, { ...common, goal, length, maxStates, sources }, run.reporter),
    );
    const stats = run.measured({ distinct: report.states });
    // If the search may have missed steps, an uncovered goal is not known to be unreachable. `sampled` says why.
    const undecided = report.isUndecided ? "a branch condition that cannot be evaluated on its own" : null;
    const sampled = report.missing.length === 0 ? null : (hiddenInput(problem) ?? undecided);
    return {
      kind: "covered",
      command: "tests",
      model,
      goal,
      report,
      ...(sampled === null ? {} : { sampled }),
      warnings: diagnostics,
      stats,
    };
  } catch (error) {
    if (error instanceof EvaluationError) return refused("tests", model, [...diagnostics, error.diagnostic], run);
    throw error;
  }
}
