// Independent random walks with the semantics of TLC's simulation mode, for the command lines of TLC and Apalache.
import type { Checked } from "../answer/index.ts";
import type { Diagnostic } from "../../core/diagnostic/index.ts";
import type { Trace } from "../../core/trace/index.ts";
import { afterSearch } from "../../engines/shared/states/after-search.ts";
import { minimizeVerdict } from "../../engines/simulation/minimize-verdict.ts";
import { RandomWalker } from "../../engines/simulation/random-walk.ts";
import { toolsFor } from "../../engines/simulation/simulate.ts";
import { takeWalks } from "../../engines/simulation/take-walks.ts";
import { lassoTest } from "../../engines/simulation/walk-lassos.ts";
import { randomFrom } from "../../semantics/evaluator/runtime/random.ts";
import { checkAssumptions } from "../../semantics/verdict/check-assumptions.ts";
import { type Budget, LimitReached, tuning } from "../../runtime/index.ts";
import { type Verdict, unknownVerdict } from "../../semantics/verdict/verdict.ts";
import { type Model, pose, resolve } from "../../frontend/model/index.ts";
import type { ActionCount } from "../../engines/shared/states/counters.ts";
import { isExitRequested } from "../../engines/shared/states/exit-request.ts";
import { periodicCheck } from "../../engines/shared/states/periodic-check.ts";
import type { NamedExpr } from "../../core/ir/ir.ts";
import { labelPath } from "../../engines/shared/states/rebuild-trace.ts";
import type { SearchTools } from "../../engines/shared/states/search-tools.ts";
import { checked } from "../runner/answer/checked.ts";
import { begin } from "../task/run.ts";
import { refused } from "../runner/answer/refused.ts";
import { runDiagnostic } from "../task/catalogue.ts";
import { checksOf } from "../../core/ir/checks-of.ts";
import type { Options } from "../task/options.ts";
import { notChecked } from "../../semantics/verdict/omission.ts";
import { allStates } from "../../semantics/verdict/coverage.ts";
import { evidenceOf } from "../../semantics/verdict/evidence.ts";
import { asSample } from "../../engines/shared/states/as-sample.ts";
import { beyondSafety } from "../task/skip-checks.ts";

/** With the option `continue`, a violation does not end the run: the next walk starts. */
export interface SampleOptions extends Options {
  /** The number of walks, and the maximum number of steps of each. Both may be infinite. */
  readonly walks: number;
  readonly length: number;
  /** TLCGet("config").mode. */
  readonly mode: "simulate" | "generate";
  /** Skips the properties of initial states, as TLC does, for a smoke test that starts anywhere. Default false. */
  readonly skipsInitial?: boolean;
  /** The interval at which `_PERIODIC` is evaluated, between two steps. Default: that of TLC's progress reports. */
  readonly periodicSeconds?: number | undefined;
  /** Called if `_PERIODIC` is FALSE. As in TLC, that ends the walks without failing the run. */
  readonly onPeriodicFalse?: (diagnostic: Diagnostic) => void;
  /** Called with each walk that has no error, numbered from 0. */
  readonly onWalk?: (trace: Trace, index: number) => void;
}

export interface Sampled {
  /** If the number of walks, the time limit or TLCSet("exit", TRUE) ends the run before any error, the verdict is
   *  `unknown` with the cause "walks", since walks are not a proof. `noErrorIn` decides whether a drop-in succeeds. */
  readonly answer: Checked;
  readonly actions: readonly ActionCount[];
}

/** Takes independent random walks, as TLC's simulation mode does. `simulate` only hunts for an error; here the walks
 *  are a result themselves, temporal properties are tested on them, and the POSTCONDITION is evaluated after them. */
export async function sampleWalks(model: Model, options: SampleOptions): Promise<Sampled> {
  const run = begin(options);
  const { problem: posed, diagnostics } = pose(model, { checks: ["POSTCONDITION", "_PERIODIC"] });
  if (posed === null) return { answer: refused("simulate", model, diagnostics, run), actions: [] };
  const { seed = 1, mode } = options;
  const skipped = options.skipsInitial === true ? checksOf(posed, "required", "initial state") : [];
  const problem = { ...posed, checks: posed.checks.filter((check) => !skipped.includes(check)) };
  const spans = new Map(skipped.map(({ name, span }) => [name, span]));
  const warnings: Diagnostic[] = [...spans].map(([name, span]) => runDiagnostic("W762", { name }, span));
  const counts: WalkCounts = { walks: 0, longest: 0, violations: [] };
  const tools = toolsFor(problem, { seed, now: run.now }, run.reporter, warnings, counts);
  const orUnlimited = (limit: number): number => (Number.isSafeInteger(limit) ? limit : -1); // as in TLCGet("config")
  const depth = orUnlimited(options.length);
  tools.facts.simulation = { mode, depth, traces: orUnlimited(options.walks), taken: () => counts.walks };
  const budget = run.budget.child();
  const walker = new RandomWalker(tools, randomFrom(seed), () => budget.look(0), true);
  const unsupported = beyondSafety({ ...problem, liveness: [], postcondition: null, periodic: null });
  const periodic = model.lowered && resolve(model.lowered, "_PERIODIC", problem.periodic).expr;
  const found =
    checkAssumptions(problem, tools.evaluator) ??
    (await firstError(walker, tools, budget, counts, periodic, options)) ??
    (unsupported.length > 0
      ? unknownVerdict(`random walks do not check ${unsupported.join(", ")}`)
      : postcondition(tools));
  const { generated, actions } = walker.expander.counts;
  const { violations, ...totals } = counts;
  const failures = found === null ? violations : [...violations, found];
  const noError = unknownVerdict(`no error in ${counts.walks} random walks (this is not a proof)`);
  const verdicts: readonly Verdict[] = failures.length === 0 ? [{ ...noError, cause: "walks" }] : failures;
  const stats = { solverSeconds: 0, terms: 0, generated, walks: counts.walks };
  const report = {
    ...evidenceOf(verdicts),
    omissions: notChecked(unsupported),
    warnings,
    depth: counts.longest,
    engine: "random-walks",
    solver: "none",
    stats,
  };
  const answer = checked("simulate", model, problem, asSample(problem, report), diagnostics, run, {
    walks: { ...totals, generated, seed },
  });
  return { answer, actions };
}

interface WalkCounts {
  walks: number;
  longest: number;
  readonly violations: Verdict[];
}

/** A walk says nothing about other behaviours of its length. */
const withoutDepth = (verdict: Verdict): Verdict => (verdict.kind === "unknown" ? { ...verdict, depth: -1 } : verdict);

/** Takes walks until one ends the run with an error, and returns that; null if they are all used up. Violations that
 *  the option `continue` passes over are added to `counts`. */
async function firstError(
  walker: RandomWalker,
  tools: SearchTools,
  budget: Budget,
  counts: WalkCounts,
  periodic: NamedExpr | null,
  options: SampleOptions,
): Promise<Verdict | null> {
  const { problem, evaluator, facts } = tools;
  if (problem.init === null) return null;
  const testLassos = lassoTest(problem, options.seed ?? 1);
  const interval = options.periodicSeconds ?? tuning.tlcProgress.interval;
  const checkPeriodic = periodic && periodicCheck({ ...periodic, first: interval, interval }, tools);
  let failure: Verdict | null = null;
  const isOver = (): boolean => {
    failure ??= checkPeriodic?.() ?? null;
    return failure !== null || isExitRequested(evaluator);
  };
  const labelled = (): Trace => ({ variables: facts.variables, states: labelPath(walker.way(), tools) });
  const errors = takeWalks<Verdict>(counts, {
    budget,
    goesOn: () => counts.walks < options.walks && !isExitRequested(evaluator) && failure === null,
    walk: () => {
      const found = walker.walk(options.length, periodic === null ? undefined : isOver);
      if (walker.starts === 0) return unknownVerdict("no initial state satisfies the constraints");
      const verdict = found ?? testLassos(walker.way(), labelled);
      if (verdict === null) options.onWalk?.(labelled(), counts.walks);
      else if (options.continue === true && verdict.kind === "violated" && walker.starts !== null)
        counts.violations.push(verdict);
      else return minimizeVerdict(problem, verdict, budget, facts, "quick");
      counts.longest = Math.max(counts.longest, walker.steps);
      if (failure?.kind !== "assumption" || failure.diagnostic.code !== "E534") return failure;
      options.onPeriodicFalse?.(failure.diagnostic);
      return null;
    },
    onProgress: () => {
      const states = { generated: walker.expander.generated, distinct: 0, queue: 0 };
      options.onProgress?.({ depth: counts.longest, seconds: facts.duration(), terms: 0, states });
    },
  });
  try {
    for await (const verdict of errors) return withoutDepth(verdict);
    return null;
  } catch (error) {
    if (!(error instanceof LimitReached)) throw error;
    // The time limit is the normal end of a simulation, provided that it has taken any step.
    return error.limit === "timeout" && counts.walks + walker.steps > 0 ? null : error.verdict(-1);
  }
}

function postcondition(tools: SearchTools): Verdict | null {
  const verdict = afterSearch({ ...tools, possible: [], reach: allStates(tools.problem) }).findings.at(0) ?? null;
  return verdict && withoutDepth(verdict);
}
