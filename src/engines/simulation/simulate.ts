import { formatCount } from "../../base/format-count.ts";
import type { Diagnostic } from "../../core/diagnostic/diagnostic.ts";
import type { Problem } from "../../core/ir/ir.ts";
import type { Profiler } from "../../core/profile/index.ts";
import { checkAssumptions } from "../../eval/verdict/check-assumptions.ts";
import { type Coverage, noCoverage } from "../../eval/verdict/coverage.ts";
import { LimitReached, Limits } from "../../eval/verdict/limits.ts";
import { noStates } from "../../eval/verdict/no-states.ts";
import type { Reporter, StepProgress } from "../../eval/verdict/report.ts";
import { constraintsOf, restricted } from "../../eval/verdict/restriction.ts";
import type { Verdict } from "../../eval/verdict/verdict.ts";
import { every, tuning, workwatch } from "../../runtime/index.ts";
import { searchTools } from "../../search/search-tools.ts";
import { SharedSearch } from "../../search/shared-search.ts";
import { isResumable } from "./is-resumable.ts";
import { missReport, reportOf, type SimulateReport } from "./report.ts";
import { guidedSimulation, type Minimization, type Simulation, uniformSimulation } from "./simulations.ts";

export interface SimulateOptions {
  /** Walks to take; absent: see `tuning.simulate`. */
  readonly walks?: number;
  /** Plain random walks, even where guided search applies. */
  readonly uniform?: boolean;
  /** Default "full". */
  readonly minimize?: Minimization;
  /** Takes a counterexample that may still get shorter. */
  readonly onFound?: (report: SimulateReport) => void;
  /** Greatest number of steps from an initial state. */
  readonly length: number;
  /** What TLCGet("config").mode is; default "generate". */
  readonly mode?: "bfs" | "generate";
  /** Everything random follows from it: the same seed gives the same walks. */
  readonly seed: number;
  readonly timeoutSeconds: number | null;
  readonly signal: AbortSignal;
  /** Lets in what may abort it, without waiting. */
  readonly poll?: () => void;
  /** Seconds since 1970, for JavaTime. */
  readonly now: () => number;
  /** Measures what is evaluated. */
  readonly profiler?: Profiler;
}

/** Takes walks until one of them finds an error, and minimizes its trace. When none does, the verdict is `unknown`: walks
 *  are not a proof. */
export async function simulate(
  problem: Problem,
  options: SimulateOptions,
  reporter: Reporter,
): Promise<SimulateReport> {
  const warnings: Diagnostic[] = [];
  const { seed, now, profiler, mode = "generate", minimize = "full" } = options;
  let walks = 0;
  const tools = searchTools(problem, {
    mode,
    shared: new SharedSearch(1),
    seed,
    now,
    profiler,
    salt: () => walks,
    print: mode === "bfs" ? undefined : (text) => reporter.note(text), // beside a search, that search prints
    warn: (warning) => {
      if (!warnings.some(({ code, span }) => code === warning.code && span === warning.span)) warnings.push(warning);
    },
  });
  const limits = new Limits(options);
  const wrong = checkAssumptions(problem, tools.evaluator);
  if (wrong !== null || problem.init === null || problem.next === null)
    return reportOf(wrong ?? { kind: "holds", depth: 0, complete: true }, noCoverage, warnings);
  const coverage = (): Coverage => ({ ...simulation.coverage(), walks });
  const report = (verdict: Verdict): SimulateReport => reportOf(verdict, { ...coverage(), walks: walks + 1 }, warnings);
  const settings = { tools, limits, minimize, onFound: (found: Verdict) => options.onFound?.(report(found)) };
  const guided = options.uniform !== true && isResumable(problem) ? guidedSimulation(settings) : null;
  const simulation: Simulation = guided ?? uniformSimulation(settings);
  const [goesOn, isProgressDue] = [budgetFor(options, guided), every(tuning.progress)];
  try {
    while (goesOn(walks)) {
      const ended = simulation.walk(options.length);
      if (ended === "no initial state") {
        const isEmpty = coverage().generated === 0;
        warnings.push(noStates(problem, isEmpty ? "initial" : "expanded"));
        return report(restricted({ kind: "holds", depth: isEmpty ? -1 : 0, complete: true }, constraintsOf(problem)));
      }
      if (ended !== null) return report(await ended);
      walks++;
      if (isProgressDue()) reporter.step(walksProgress(coverage(), tools.facts.duration()));
      if (limits.due) await limits.pause(0);
    }
  } catch (error) {
    if (error instanceof LimitReached) return missReport(problem, error.limit, coverage(), warnings);
    throw error;
  }
  return missReport(problem, null, coverage(), warnings);
}

/** Returns the progress report of walks with this coverage. */
export function walksProgress(coverage: Coverage, seconds: number): StepProgress {
  const { walks, generated, longest } = coverage;
  const states = { generated, distinct: 0, queue: 0 };
  return { depth: longest, seconds, terms: 0, states, coverage, phase: `${formatCount(walks)} walks` };
}

/** Returns a function that tells whether to go on after so many walks. */
function budgetFor({ walks, timeoutSeconds }: SimulateOptions, guided: Simulation | null): (taken: number) => boolean {
  const { uniformWalks, minWalks, maxSeconds } = tuning.simulate;
  if (walks !== undefined || guided === null) return (taken) => taken < (walks ?? uniformWalks);
  const worked = workwatch();
  return (taken) => (taken < minWalks || guided.isGrowing()) && (timeoutSeconds !== null || worked() < maxSeconds);
}
