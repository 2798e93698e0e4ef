import type { Checked, Covered } from "../answer/index.ts";
import { noSpan } from "../../base/span.ts";
import { cover } from "../../analysis/test-generation/index.ts";
import { EvaluationError } from "../../semantics/evaluator/index.ts";
import { type Model, pose } from "../../frontend/model/index.ts";
import { runDiagnostic } from "../task/catalogue.ts";
import { begin } from "../task/run.ts";
import { refused } from "../runner/answer/refused.ts";
import { poseWitnesses } from "../stages/goals/pose-witnesses.ts";
import { lackOfStates } from "../../analysis/goals/index.ts";
import { checkAssumptions } from "../../semantics/verdict/check-assumptions.ts";
import { mapFindings } from "../../semantics/verdict/evidence.ts";
import { isExact, scopeOf } from "../answer/scope.ts";
import { falseInstanceAssumptions } from "../runner/answer/caveats.ts";
import { answerOf } from "../runner/answer/answer-of.ts";
import type { OptionsOf } from "./options.ts";
import { warningOf } from "../task/fact-warnings.ts";

export type TestsOptions = OptionsOf<"goal" | "depth" | "states" | "totalSteps" | "witnesses" | "seed"> & {
  /** With the goal "all": the maximum number of behaviours. */
  readonly maxTests?: number;
};

/** Generates model-based tests: behaviours that cover the goals of a criterion, and the witnesses. The answer
 *  also lists the uncovered goals. */
export function tests(model: Model, options: TestsOptions = {}): Promise<Covered | Checked> {
  return generate(model, options, checkAssumptions);
}

/** Like `tests`, for `quint run`, whose simulator ignores assumptions. */
export function testsWithoutAssumptions(model: Model, options: TestsOptions): Promise<Covered | Checked> {
  return generate(model, options, () => null);
}

async function generate(
  given: Model,
  options: TestsOptions,
  failureOf: typeof checkAssumptions,
): Promise<Covered | Checked> {
  const run = begin(options);
  const { problem: plain, diagnostics } = pose(given);
  if (plain === null) return refused("tests", given, diagnostics, run);
  const posed = options.witnesses?.length ? poseWitnesses(given, options.witnesses) : null;
  if (posed !== null && "errors" in posed) return refused("tests", posed.model, posed.errors, run);
  const { scope: model = given, problem = plain, goals = [] } = posed ?? {};
  const witnesses = goals.filter(({ source }) => source !== "_POSSIBLE").map(({ unconstrained }) => unconstrained);
  const { init, next } = problem;
  if (init === null || next === null)
    return refused("tests", model, [...diagnostics, runDiagnostic("E706", {}, noSpan)], run);
  const failure = failureOf(problem);
  if (failure !== null)
    return answerOf({
      ...mapFindings(refused("tests", model, diagnostics, run), () => failure),
      problem,
      solver: "no solver",
    });
  const { goal = "actions", depth: length = null, states: maxStates = 200_000 } = options;
  const { totalSteps = null, maxTests = Infinity, seed = 1 } = options;
  const own = { goal, length, maxStates, totalSteps, maxTests, seed, witnesses, sources: model.sources };
  try {
    const report = await run.engine(problem.program, (common) =>
      cover({ ...problem, init, next }, { ...common, ...own }, run.reporter),
    );
    const stats = run.measured({ distinct: report.states });
    const uncalled = goals.flatMap(({ warning }) => warning ?? []);
    const emptiness = (report.states === 0 && lackOfStates(problem)) || [];
    const ofInstances = model.lowered === null ? [] : falseInstanceAssumptions(model.lowered);
    const warnings = [...diagnostics, ...ofInstances, ...uncalled, ...emptiness.map(warningOf)];
    const isCutShort = report.cut !== null && (report.lacksRequired || report.cut === "interrupted");
    const scope = scopeOf({ model, problem, facts: emptiness });
    // If the search may have missed steps, an uncovered goal is not known to be unreachable. `sampled` says why.
    const undecided = report.isUndecided ? "a condition that cannot be evaluated on its own" : null;
    const sampled = report.missing.length === 0 ? null : (scope.hiddenInput ?? undecided);
    return {
      kind: "covered",
      command: "tests",
      model,
      goal,
      report,
      ...(sampled === null ? {} : { sampled }),
      scope,
      mayLackTests: isCutShort || (report.missing.length > 0 && !isExact(scope)),
      warnings,
      stats,
    };
  } catch (error) {
    if (error instanceof EvaluationError) return refused("tests", model, [...diagnostics, error.diagnostic], run);
    throw error;
  }
}
