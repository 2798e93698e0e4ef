import type { Checked, Details } from "../../answer/index.ts";
import { historyVariable } from "../../frontend/config/trace-invariants.ts";
import type { Diagnostic } from "../../core/diagnostic/index.ts";
import { checkBounded } from "../../engines/bmc/check-bounded.ts";
import { type CheckOptions, type Lemmas, neverDone } from "../../eval/verdict/report.ts";
import { isCounterexample } from "../../eval/verdict/verdict.ts";
import { infinityAsLimit } from "../../eval/verdict/limit-verdict.ts";
import { mapFindings, type Evidence } from "../../eval/verdict/evidence.ts";
import { withoutChecks } from "../../core/ir/checks-of.ts";
import type { Problem } from "../../core/ir/ir.ts";
import { type Model, type Posed, pose, resolve } from "../../frontend/model/index.ts";
import { withoutVariables } from "../../core/trace/index.ts";
import { tuning } from "../../runtime/index.ts";
import { type SideTask, sideTask } from "../../runtime/side-task.ts";
import { unusableSolver } from "../run/catalogue.ts";
import { checked } from "../run/checked.ts";
import { confirmGenerated } from "./confirm-generated.ts";
import { explainVerdict } from "./explain-verdict.ts";
import { begin, defaultLength, type Run } from "../run/options.ts";
import { refused } from "../run/refused.ts";
import { withinRanges } from "./within-ranges.ts";
import type { Options } from "../options.ts";
import { hasSummary, summaryReason } from "../../core/value/summary.ts";
import { withRandomChoices } from "../../transforms/random/index.ts";
import { cover, safetyOf } from "../../eval/verdict/coverage.ts";
import { constraintsOf } from "../../eval/verdict/restriction.ts";
import { skipChecks } from "../run/skip-checks.ts";

/**
 * Runs bounded model checking: looks for a violated invariant or property, a deadlock, a failed Assert or an evaluation
 * error in all behaviours of up to `length` steps. A counterexample is a shortest one unless `details` says otherwise.
 */
export async function bounded(given: Model, options: Options = {}): Promise<Checked> {
  const model = await withView(given, options);
  const run = begin(options);
  const { undefinedValues, view } = options;
  const abilities = { traceInvariants: true, generators: true, checks: ["_POSSIBLE"], undefinedValues } as const;
  const posed = pose(model, abilities, view === undefined ? [] : [view]);
  const { problem } = posed;
  if (problem === null) return refused("check", model, posed.diagnostics, run);
  const report = await search(model, posed, problem, options, run);
  if ("code" in report) return refused("check", model, [...posed.diagnostics, report], run);
  const details = report.details.isShortest === false ? { isShortest: false } : {};
  const answer = checked("check", model, problem, report, posed.diagnostics, run, details);
  return options.explain === true ? withExplanation(answer, problem, options, run) : answer;
}

/** Adds an explanation to the answer if it has a counterexample. */
export async function withExplanation(answer: Checked, problem: Problem, options: Options, run: Run): Promise<Checked> {
  const { verdict, details } = answer;
  if (!isCounterexample(verdict)) return answer;
  const answerWith = (explanation: Details["explanation"]): Checked => ({
    ...answer,
    details: { ...details, explanation },
  });
  // A trace invariant is about a variable that the trace does not show.
  if (verdict.trace.variables.length < problem.program.variables.length)
    return answerWith({ refused: "the model has trace invariants" });
  if (verdict.trace.states.some(({ values }) => values.some(hasSummary))) return answerWith({ refused: summaryReason });
  // the bounded search has replaced random draws by choices, so its trace belongs to that problem
  const searched = answer.engine === "bmc" ? withRandomChoices(problem, "once")?.problem : undefined;
  return explainVerdict(searched ?? problem, verdict, answer.model, options, run, answerWith);
}

/** Returns the model with the `view` of the options in scope. The parser is loaded only if there is a view. */
export async function withView(model: Model, { view }: Options): Promise<Model> {
  if (view === undefined) return model;
  const { givenFor, including } = await import("../../frontend/model/read-model.ts");
  return including(model, [givenFor("--view", [view])]);
}

/**
 * Runs the engine, and qualifies its result by the checks that it does not support. Returns E702 or E703 for an invalid
 * `view`, and E705 if the chosen solver is not installed.
 */
export async function search(
  model: Model,
  posed: Posed,
  problem: Problem,
  options: Options,
  run: Run,
): Promise<Evidence | Diagnostic> {
  const { solver = "auto", view } = options;
  const resolvedView = model.lowered === null ? null : resolve(model.lowered, "view", view ?? null);
  if (resolvedView !== null && resolvedView.diagnostics.length > 0) return resolvedView.diagnostics[0];
  // Trace invariants add the history as a variable. No state then repeats, so there are no lassos to find.
  const hasHistory = problem.program.variables.some((v) => v.name === historyVariable);
  // the provers cannot skip undefined values
  const hasNoLemmas = hasHistory || posed.generated || problem.program.skipsUndefined === true;
  const lemmas = hasNoLemmas ? null : lemmaTask(model, problem, options, run);
  try {
    const report = await run.engine(problem.program, async (common) => {
      const checkOptions: CheckOptions = {
        ...common,
        ...searchOptions(options, run),
        view: resolvedView?.expr ?? problem.view,
        findLemmas: lemmas?.advance,
      };
      const ranged = await withinRanges(problem, posed, checkOptions, run.reporter);
      const confirmed = (found: Evidence): Evidence => confirmGenerated(found, posed.strict);
      if ("found" in ranged) return confirmed(ranged.found);
      const onFound = (partial: Evidence): void =>
        options.onDraft?.(
          checked("check", model, problem, withoutHistory(confirmed(partial)), posed.diagnostics, run),
          run.budget.millisecondsLeft(),
        );
      const found = await checkBounded(
        hasHistory ? { ...ranged.problem, liveness: [] } : ranged.problem,
        { ...checkOptions, ...(checkOptions.maxErrors > 1 ? { onFound } : {}) },
        // the portfolio concludes from finished depths, and none is finished if Gen omits values
        posed.strict === null ? run.reporter : neverDone(run.reporter),
      );
      return confirmed(found);
    });
    const skipped = {
      ...withoutChecks(problem, "possible"),
      ...(hasHistory ? {} : { liveness: [] }),
      ...(options.besideOthers === true ? { postcondition: null } : {}),
    };
    const before = cover(safetyOf(problem), { extent: "stopped", depth: report.depth, within: constraintsOf(problem) });
    return skipChecks(withoutHistory(infinityAsLimit(report, before)), skipped);
  } catch (error) {
    return unusableSolver(solver, error);
  } finally {
    await lemmas?.stop();
  }
}

/** Returns the engine's options that follow from the user's, with their defaults. */
function searchOptions(options: Options, run: Run): Omit<CheckOptions, "budget" | "view"> {
  return {
    length: options.length ?? defaultLength,
    maxErrors: options.maxErrors ?? 1,
    seed: options.seed ?? 1,
    crossCheck: run.crossCheck,
    findVacuous: options.findVacuous ?? true,
    solver: options.solver ?? "auto",
    encoding: options.encoding ?? "auto",
    choosesUndefined: options.choosesUndefined,
    runs: options.symbolicRuns,
    stutters: options.stutters,
  };
}

/** Starts Houdini and Spacer as a side task that finds lemmas, on a share of the bounded search's work. */
function lemmaTask(model: Model, problem: Problem, options: Options, run: Run): SideTask<Lemmas | null> | null {
  if (options.profile === true || (model.request.first ?? []).length > 0) return null;
  const find = async (signal: AbortSignal): Promise<Lemmas | null> =>
    (await import("../../proof/search-lemmas.ts")).searchLemmas(model, problem, {
      ...run,
      budget: run.budget.child({ signal }),
    });
  return sideTask(find, tuning.integerProofs.lemmas, run.budget.signal);
}

/** Removes the history variable of trace invariants from the report's traces. */
function withoutHistory(report: Evidence): Evidence {
  return mapFindings(report, (verdict) =>
    "trace" in verdict ? { ...verdict, trace: withoutVariables(verdict.trace, [historyVariable]) } : verdict,
  );
}
