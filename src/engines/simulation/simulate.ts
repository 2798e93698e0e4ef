import { formatCount } from "../../base/format-count.ts";
import type { Diagnostic } from "../../core/diagnostic/diagnostic.ts";
import type { Problem } from "../../core/ir/ir.ts";
import type { Profiler } from "../../core/profile/index.ts";
import { checkAssumptions } from "../../semantics/verdict/check-assumptions.ts";
import { type WalkCoverage, noCoverage } from "../../semantics/verdict/walk-coverage.ts";
import { noStates } from "../../semantics/verdict/no-states.ts";
import type { GoesOn, Reporter, StepProgress } from "../../semantics/verdict/report.ts";
import { isCounterexample, type Verdict, unknownVerdict } from "../../semantics/verdict/verdict.ts";
import { type Budget, type Limit, LimitReached, tuning, uncounted, workwatch } from "../../runtime/index.ts";
import { dependsOnOrder, mayFailByOrder } from "../shared/states/hidden-input.ts";
import { type SearchTools, searchTools } from "../shared/states/search-tools.ts";
import { SharedSearch } from "../shared/states/shared-search.ts";
import { type Cause, causeOf } from "./cause-of.ts";
import { isResumable } from "./is-resumable.ts";
import { errorsReport, missReport, reportOf, type SimulateResult } from "./report.ts";
import { guidedSimulation, type Minimization, type Simulation, uniformSimulation } from "./simulations.ts";
import { takeWalks } from "./take-walks.ts";
import { allStates, cover, noBehaviours, safetyOf } from "../../semantics/verdict/coverage.ts";

/** Guided search reports its paths whenever its work has grown by this factor. */
const reportGrowth = 2;

export interface SimulateOptions {
  /** Walks to take; absent: see `tuning.simulate`. */
  readonly walks?: number;
  /** Plain random walks, even where guided search applies. */
  readonly uniform?: boolean;
  /** Default "full". */
  readonly minimize?: Minimization;
  /** Stop after this many errors of different causes; default 1. */
  readonly maxErrors?: number;
  /** Takes the errors so far; the last one may still get shorter. */
  readonly onFound?: (report: SimulateResult) => void;
  readonly goesOn?: GoesOn | undefined;
  /** Greatest number of steps from an initial state. */
  readonly length: number;
  /** What TLCGet("config").mode is; default "generate". */
  readonly mode?: "bfs" | "generate";
  /** An error must be one that a breadth-first search would find too. Default false. */
  readonly replacesSearch?: boolean;
  /** Add `rarePaths` to some progress reports, and to a last one. Default false. */
  readonly reportsRarePaths?: boolean | undefined;
  /** Everything random follows from it: the same seed gives the same walks. */
  readonly seed: number;
  readonly budget: Budget;
  /** Seconds since 1970, for JavaTime. */
  readonly now: () => number;
  /** Measures what is evaluated. */
  readonly profiler?: Profiler;
}

/** An error of such walks need not be one of the breadth-first search that they stand in for. */
const otherOrder = unknownVerdict(
  "the spec reads registers or statistics that depend on the order of the search, so walks do not apply",
);

/** Takes walks until they have found `maxErrors` errors, and minimizes each trace. When they find none, the verdict is
 *  `unknown`: walks are not a proof. */
export async function simulate(
  problem: Problem,
  options: SimulateOptions,
  reporter: Reporter,
): Promise<SimulateResult> {
  const warnings: Diagnostic[] = [];
  const { minimize = "full", maxErrors = 1 } = options;
  const count = { walks: 0 };
  const tools = toolsFor(problem, options, reporter, warnings, count);
  const budget = options.budget.child();
  const wrong = checkAssumptions(problem, tools.evaluator);
  if (wrong !== null) return reportOf([wrong], noCoverage, warnings);
  if (problem.init === null || problem.next === null)
    return { ...reportOf([], noCoverage, warnings), covered: [noBehaviours(problem)] };
  if (options.replacesSearch === true && dependsOnOrder(problem)) return reportOf([otherOrder], noCoverage, warnings);
  const coverage = (): WalkCoverage => ({ ...simulation.coverage(), ...count });
  const [errors, known]: [Verdict[], Set<Cause>] = [[], new Set()];
  const report = (last: readonly Verdict[], taken = count.walks + 1): SimulateResult =>
    errorsReport(
      [...errors, ...last],
      { ...coverage(), walks: taken },
      warnings,
      maxErrors > 1 ? errors.length : undefined,
    );
  const distrustsFailures = options.replacesSearch === true && mayFailByOrder(problem);
  const isDoubtful = (found: Verdict): boolean => distrustsFailures && "diagnostic" in found;
  const onFound = (found: Verdict): void => (isDoubtful(found) ? undefined : options.onFound?.(report([found])));
  const settings = { tools, budget, minimize, known, onFound };
  const guided = options.uniform !== true && isResumable(problem) ? guidedSimulation(settings) : null;
  const simulation: Simulation = guided ?? uniformSimulation(settings);
  const goesOn = budgetFor(options, guided);
  const progress = progressReporter(reporter, options, simulation, () =>
    walksProgress(coverage(), tools.facts.duration()),
  );
  const endings = takeWalks<Verdict | "no initial state">(count, {
    budget,
    goesOn: () => goesOn(count.walks),
    walk: () => simulation.walk(options.length),
    onProgress: progress.report,
  });
  let limit: Limit | null = null;
  try {
    for await (const verdict of endings) {
      if (verdict === "no initial state") {
        if (errors.length > 0) break;
        const isEmpty = coverage().generated === 0;
        return {
          ...report([]),
          facts: [noStates(problem, isEmpty ? "initial" : "expanded")],
          covered: [cover(safetyOf(problem), { ...allStates(problem), depth: isEmpty ? -1 : 0 })],
        };
      }
      if (isDoubtful(verdict)) return report(errors.length > 0 ? [] : [otherOrder]);
      if (!isCounterexample(verdict)) return report([verdict]);
      if (verdict.kind === "violated" && simulation.dropCheck && options.goesOn?.(report([verdict]))) {
        simulation.dropCheck(verdict.property);
        continue;
      }
      known.add(causeOf(verdict));
      if (errors.push(verdict) >= maxErrors) return report([]);
      options.onFound?.(report([]));
    }
  } catch (error) {
    if (!(error instanceof LimitReached)) throw error;
    limit = error.limit;
  } finally {
    progress.end();
  }
  if (errors.length === 0) return missReport(problem, limit, coverage(), warnings);
  const found = report([], count.walks);
  return { ...found, details: { ...found.details, isMiss: true } };
}

/** Reports the progress of walks. A portfolio may cancel them at any time, so the rare paths do not wait for the end. */
function progressReporter(
  reporter: Reporter,
  { reportsRarePaths }: SimulateOptions,
  { hints }: Simulation,
  current: () => StepProgress,
): { readonly report: () => void; readonly end: () => void } {
  if (reportsRarePaths !== true || hints === undefined)
    return { report: () => reporter.step(current()), end: () => {} };
  const worked = workwatch();
  let due = 0;
  const reportPaths = (): void => {
    due = worked() * reportGrowth;
    // uncounted, so that a run takes the same walks with and without hints
    reporter.step({ ...current(), rarePaths: uncounted(hints) });
  };
  return { report: () => (worked() >= due ? reportPaths() : reporter.step(current())), end: reportPaths };
}

/** The random operators draw new values in each walk. */
export function toolsFor(
  problem: Problem,
  { seed, now, profiler, mode = "generate" }: Pick<SimulateOptions, "seed" | "now" | "profiler" | "mode">,
  reporter: Reporter,
  warnings: Diagnostic[],
  count: { readonly walks: number },
): SearchTools {
  return searchTools(problem, {
    mode,
    shared: new SharedSearch(1),
    seed,
    now,
    profiler,
    salt: () => count.walks,
    print: mode === "bfs" ? undefined : (text) => reporter.note(text), // beside a search, that search prints
    warn: (warning) => {
      if (!warnings.some(({ code, span }) => code === warning.code && span === warning.span)) warnings.push(warning);
    },
  });
}

/** Returns the progress report of walks with this coverage. */
export function walksProgress(coverage: WalkCoverage, seconds: number): StepProgress {
  const { walks, generated, longest } = coverage;
  const states = { generated, distinct: 0, queue: 0 };
  return { depth: longest, seconds, terms: 0, states, coverage, phase: `${formatCount(walks)} walks` };
}

/** Returns a function that tells whether to go on after so many walks. */
function budgetFor({ walks, budget }: SimulateOptions, guided: Simulation | null): (taken: number) => boolean {
  const { uniformWalks, minWalks, maxSeconds } = tuning.simulate;
  if (walks !== undefined || guided === null) return (taken) => taken < (walks ?? uniformWalks);
  const worked = workwatch();
  const hasTimeLimit = budget.deadline.left() !== null;
  return (taken) => (taken < minWalks || guided.isGrowing()) && (hasTimeLimit || worked() < maxSeconds);
}
