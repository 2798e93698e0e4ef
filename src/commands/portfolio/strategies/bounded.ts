import { historyVariable } from "../../../frontend/config/trace-invariants.ts";
import { checkBounded } from "../../../engines/bmc/check-bounded.ts";
import { type Lemmas, neverDone } from "../../../semantics/verdict/report.ts";
import { infinityAsLimit } from "../../../semantics/verdict/limit-verdict.ts";
import { mapFindings, type Evidence } from "../../../semantics/verdict/evidence.ts";
import { withoutChecks } from "../../../core/ir/checks-of.ts";
import type { Problem } from "../../../core/ir/ir.ts";
import { type Model, pose, resolve } from "../../../frontend/model/index.ts";
import { withoutVariables } from "../../../core/trace/index.ts";
import { tuning } from "../../../runtime/index.ts";
import { type SideTask, sideTask } from "../../../runtime/side-task.ts";
import { unusableSolver } from "../../task/catalogue.ts";
import { confirmGenerated } from "./confirm-generated.ts";
import type { Run } from "../../task/run.ts";
import { withinRanges } from "./within-ranges.ts";
import { defaultLength, type Options, plainOptions } from "../../task/options.ts";
import { outlookOfBounded } from "../outlook.ts";
import { rejection, type Strategy, type Task } from "../strategy.ts";
import type { Result } from "../../task/strategy-events.ts";
import { cover, safetyOf } from "../../../semantics/verdict/coverage.ts";
import { constraintsOf } from "../../../semantics/verdict/restriction.ts";
import { skipChecks } from "../../task/skip-checks.ts";

/** Bounded model checking: looks for a violated invariant or property, a deadlock, a failed Assert or an evaluation
 *  error in all behaviours of up to `length` steps. A counterexample is a shortest one unless `details` says otherwise.
 *  It rejects an invalid `view` (E702, E703), and a solver that is not installed (E705). */
export const bounded: Strategy = {
  pose: (model, { undefinedValues, view }) => {
    const can = { traceInvariants: true, generators: true, checks: ["_POSSIBLE"], undefinedValues } as const;
    return pose(model, can, view === undefined ? [] : [view]);
  },
  run: search,
  outlook: outlookOfBounded,
};

/** Runs the engine, and qualifies its result by the checks that it does not support. */
async function search({ model, posed, problem, options, run, emit, goesOn }: Task): Promise<Result> {
  const given = plainOptions(options);
  const { length = defaultLength, maxErrors = 1, seed = 1, solver = "auto", encoding = "auto" } = given;
  const { view, findVacuous = true, choosesUndefined, symbolicRuns: runs, stutters } = given;
  const settings = { length, maxErrors, seed, solver, encoding, findVacuous, choosesUndefined, runs, stutters };
  const resolvedView = model.lowered === null ? null : resolve(model.lowered, "view", view ?? null);
  if (resolvedView !== null && resolvedView.diagnostics.length > 0)
    return rejection([...posed.diagnostics, resolvedView.diagnostics[0]]);
  // Trace invariants add the history as a variable. No state then repeats, so there are no lassos to find.
  const hasHistory = problem.program.variables.some((v) => v.name === historyVariable);
  // the provers cannot skip undefined values
  const hasNoLemmas = hasHistory || posed.generated || problem.program.skipsUndefined === true;
  const lemmas = hasNoLemmas ? null : lemmaTask(model, problem, options, run);
  try {
    const report = await run.engine(problem.program, async (common) => {
      const own = { crossCheck: run.crossCheck, view: resolvedView?.expr ?? problem.view, findLemmas: lemmas?.advance };
      const checkOptions = { ...common, ...settings, ...own, findsPrefixes: true, prunesInitial: !posed.generated };
      const ranged = await withinRanges(problem, posed, checkOptions, run.reporter);
      const confirmed = (found: Evidence): Evidence => confirmGenerated(found, posed.strict);
      if ("found" in ranged) return confirmed(ranged.found);
      const onFound = (partial: Evidence): void => emit(withoutHistory(confirmed(partial)));
      const isWhole = ranged.problem === problem && !hasHistory && problem.program.skipsUndefined !== true;
      const found = await checkBounded(
        hasHistory ? { ...ranged.problem, liveness: [] } : ranged.problem,
        {
          ...checkOptions,
          ...(maxErrors > 1 && { onFound }),
          watch: isWhole && mayWatchGoals(options) ? options.watchGoals?.(problem) : undefined,
          // without its trace invariants, a new search has no history, and finds lassos
          goesOn: goesOn && !hasHistory ? (found) => goesOn(confirmed(found)) : undefined,
        },
        // the portfolio concludes from finished depths, and none is finished if Gen omits values
        posed.strict === null ? run.reporter : neverDone(run.reporter),
      );
      return confirmed(found);
    });
    const liveness = hasHistory ? problem.liveness : [];
    const postcondition = options.besideOthers === true ? null : problem.postcondition;
    const skipped = { ...withoutChecks(problem, "possible"), liveness, postcondition };
    const before = cover(safetyOf(problem), { extent: "stopped", depth: report.depth, within: constraintsOf(problem) });
    return skipChecks(withoutHistory(infinityAsLimit(report, before)), skipped);
  } catch (error) {
    return rejection([...posed.diagnostics, unusableSolver(solver, error)]);
  } finally {
    await lemmas?.stop();
  }
}

/** Whether the search has the time and the solver for goals. A profile shows the cost of the checks alone. */
function mayWatchGoals({ findVacuous, besideOthers, solver = "auto", symbolicRuns, profile }: Options): boolean {
  const isAlone = besideOthers !== true && findVacuous !== false;
  return isAlone && solver === "auto" && symbolicRuns === undefined && profile !== true;
}

/** Starts Houdini and Spacer as a side task that finds lemmas, on a share of the bounded search's work. */
function lemmaTask(model: Model, problem: Problem, options: Options, run: Run): SideTask<Lemmas | null> | null {
  if (options.profile === true) return null;
  const find = async (signal: AbortSignal): Promise<Lemmas | null> => {
    const { searchLemmas } = await import("../../../proofs/search-lemmas.ts");
    return searchLemmas(model, problem, { ...run, budget: run.budget.child({ signal }) });
  };
  return sideTask(find, tuning.integerProofs.lemmas, run.budget.signal);
}

/** Removes the history variable of trace invariants from the report's traces. */
function withoutHistory(report: Evidence): Evidence {
  return mapFindings(report, (verdict) =>
    "trace" in verdict ? { ...verdict, trace: withoutVariables(verdict.trace, [historyVariable]) } : verdict,
  );
}
