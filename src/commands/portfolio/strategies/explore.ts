// The explicit engine as a strategy: sets up storage, threads and memory, and qualifies the search's report.
import { threadGrant, tuning } from "../../../runtime/index.ts";
import { withoutChecks } from "../../../core/ir/checks-of.ts";
import { watchedPremises } from "../../../analysis/goals/index.ts";
import { disputesIn } from "../../../frontend/value-flow/index.ts";
import type { Details } from "../../answer/index.ts";
import { explore as exploreProblem } from "../../../engines/bfs/explore.ts";
import { openStorage } from "../../task/open-storage.node.ts";
import { CannotResume } from "../../../engines/bfs/checkpoint/checkpoint.ts";
import type { Storage } from "../../../engines/bfs/checkpoint/storage.ts";
import type { ExploreOptions } from "../../../engines/bfs/explore-options.ts";
import type { ExploreResult } from "../../../engines/bfs/explore-result.ts";
import { hasErrors } from "../../../core/diagnostic/index.ts";
import type { Verdict } from "../../../semantics/verdict/verdict.ts";
import { type Evidence, mapFindings } from "../../../semantics/verdict/evidence.ts";
import type { Problem } from "../../../core/ir/ir.ts";
import { type Model, type Posed, pose, resolve } from "../../../frontend/model/index.ts";
import { noSpan } from "../../../base/span.ts";
import { runDiagnostic } from "../../task/catalogue.ts";
import { defaultMegabytes, startExploreHelper, startKernelThread } from "../../task/machine.node.ts";
import type { Run } from "../../task/run.ts";
import { maxInterpreters, maxSearchThreads, workersFor } from "../../task/workers.ts";
import { defaultLength, type Options, plainOptions } from "../../task/options.ts";
import { ObstacleNotes } from "./obstacle-notes.ts";
import { verdictOf, verdictsOf } from "../../../semantics/verdict/conclude.ts";
import { outlookOfSearch } from "../outlook.ts";
import { violatesLiveness } from "../rank.ts";
import { rejection, type Strategy, type Task } from "../strategy.ts";
import type { Result } from "../../task/strategy-events.ts";
import { mayInfluenceSearch } from "../../../engines/shared/states/hidden-input.ts";
import { skipChecks } from "../../task/skip-checks.ts";

/** Traces of a search that continues after violations: each is rebuilt by running the spec, and kept in memory. */
const defaultMaxViolations = 100;

/** An explicit-state breadth-first search, as in TLC. `details.search` has TLC's counts. With `continue`, it emits the
 *  violations so far. */
export const explore = {
  pose: poseSearch,
  run: searchStates,
  outlook: outlookOfSearch,
} satisfies Strategy;

/** Under `talus tlc`, `_PERIODIC` is no obligation: a search may finish before it is first evaluated. One that
 *  may change the behaviours stays in the problem, and is not evaluated. */
function poseSearch(model: Model, options: Options = {}): Posed {
  const periodic = periodicOf(model, options);
  if (periodic !== undefined) {
    const { problem, ...posed } = pose(model, { checks: ["POSTCONDITION", "_POSSIBLE", "_PERIODIC"] });
    if (problem !== null && !mayInfluenceSearch(problem, periodic.expr))
      return { ...posed, problem: { ...problem, periodic: null } };
  }
  return pose(model, { checks: ["POSTCONDITION", "_POSSIBLE"] });
}

function periodicOf({ lowered, config }: Model, { periodicSeconds: interval }: Options): ExploreOptions["periodic"] {
  if (interval === undefined || lowered === null) return undefined;
  const operator = resolve(lowered, "_PERIODIC", config?.periodic?.text ?? null).expr;
  return operator === null ? undefined : { ...operator, first: Math.min(tuning.tlcProgress.first, interval), interval };
}

async function searchStates(task: Task): Promise<Result> {
  const { model, posed, problem, options } = task;
  const storage = openStorage(model, problem, { ...options, seed: options.seed ?? 1 });
  if (hasErrors(storage.diagnostics)) return rejection([...posed.diagnostics, ...storage.diagnostics]);
  const result = await searchWithStorage(storage, task).catch((error: unknown) => {
    storage.close?.(false);
    if (error instanceof CannotResume) return error;
    throw error;
  });
  if (result instanceof CannotResume) {
    const refusal = runDiagnostic("E780", { folder: options.checkpointFolder ?? "", reason: result.message }, noSpan);
    return rejection([...posed.diagnostics, refusal]);
  }
  const { search } = result.details;
  const hasCheckpoint = storage.close?.(isFinished(result)) === true;
  if (!hasCheckpoint || search === undefined) return result;
  return { ...result, details: { ...result.details, search: { ...search, checkpoint: options.checkpointFolder } } };
}

/** Whether resuming could add nothing: no state is left, or a counterexample has ended the search. */
function isFinished({ findings, details: { search } }: Result): boolean {
  const endsSearch = (v: Verdict) =>
    "trace" in v && (v.kind !== "violated" || v.of === "liveness" || search?.violations === undefined);
  // after the last state, the work on temporal properties may still be cut short
  const isCutShort = findings.some((v) => v.kind === "unknown" && (v.cause === "disk" || v.cause === "bound"));
  return (search?.whole === true && search.distinct > 0 && !isCutShort) || findings.some(endsSearch);
}

/** Runs the search on opened storage. */
async function searchWithStorage({ problem, diagnostics, disk, checkpoints }: Storage, task: Task): Promise<Result> {
  const { model, options, run, emit, goesOn, reportsBound = false } = task;
  const { memoryMegabytes = defaultMegabytes(), length: steps = defaultLength, seed = 1 } = plainOptions(options);
  const workers = searchThreads(options, memoryMegabytes, run);
  const bytes = (share: number): number => Math.floor(share * memoryMegabytes * 2 ** 20);
  const { growing, converging } = tuning.check.statesShare;
  // In a portfolio, the scheduler grants the threads, and the search gets only a share of the memory.
  const grant = options.eagerThreads === true ? undefined : threadGrant();
  const resources =
    grant !== undefined
      ? { grant, secondsAlone: tuning.check.sample, bytesWhileGrowing: bytes(growing) }
      : { secondsAlone: options.workers === undefined ? tuning.secondsAlone : 0 };
  const startHelper = startExploreHelper(model, Math.max(tuning.memory.minHeap, memoryMegabytes / workers));
  // the checks that this search does not perform, and that thus keep its verdict from being a success
  const postcondition = problem.init === null ? problem.postcondition : null;
  const skipped = { ...withoutChecks(problem, "possible"), liveness: [], postcondition };
  const reported = (result: Evidence, details: Details = {}): Result => ({
    ...result,
    warnings: [...diagnostics, ...result.warnings],
    details: {
      ...details,
      untaken: result.details.untaken,
      ...(result.details.isShortest === false && { isShortest: false }),
    },
  });
  const { depth = null, depthFirst, eagerThreads, onInitialStates } = options;
  const settings = { depth, depthFirst, eagerThreads, onInitialStates, seed, startHelper, disk, checkpoints, goesOn };
  const notes = new ObstacleNotes(model.sources, options.answersAsTlc === true ? undefined : run.reporter);
  const report = await run.engine(problem.program, (common) => {
    const all: ExploreOptions = {
      ...common,
      ...settings,
      ...resources,
      views: viewsOf(options),
      hashSeed: options.hashSeed ?? (seed === 1 ? 0 : seed + 1),
      compile: options.compile ?? "auto",
      crossCheck: run.crossCheck,
      onObstacles: notes.add,
      sample: options.circuitSample,
      keepsSample: options.keepsSample,
      watched: () => ({
        premises: options.watchesPremises === true ? [...watchedPremises(problem).values()] : [],
        disputes: options.watchesDisputes === true ? disputesIn(problem) : [],
      }),
      startKernelThread,
      startInvariantThread: startHelper,
      maxInterpreters: maxInterpreters(memoryMegabytes),
      periodic: problem.periodic === null ? periodicOf(model, options) : undefined,
      workers: common.profiler === undefined && startHelper !== undefined ? workers : 1,
      budget: run.budget.child({ memoryBytes: bytes(grant === undefined ? 1 : converging) }),
      detectsSymmetry: options.detectsSymmetry === true ? "late" : undefined,
      maxViolations: options.continue === true ? (options.maxErrors ?? defaultMaxViolations) : undefined,
      onViolations: (partial) => emit(reported(partial)),
      ...(reportsBound && { bound: { steps, tell: (seen) => emit(reported(skipChecks(seen, skipped))) } }),
    };
    return exploreProblem(problem, all, run.reporter);
  });
  const qualified = skipChecks(withViewAdvice(await withShorterLasso(problem, report, seed, run)), skipped);
  const search = { ...notes.addedTo(report.details.search), whole: isExhaustive(report, verdictsOf(qualified)) };
  // a worker builds the sample when it sends its result, so the verdict goes first
  if (grant !== undefined && search.sample !== undefined)
    emit(reported(qualified, { search: { ...search, sample: undefined } }));
  if (options.graph !== true) return reported(qualified, { search });
  const graph = await (await import("./state-graph.ts")).drawnGraph(problem, verdictOf(qualified));
  const graphWarnings = graph.isWhole ? [] : [runDiagnostic("W781", { states: graph.states.states.length }, noSpan)];
  return reported({ ...qualified, warnings: [...qualified.warnings, ...graphWarnings] }, { search, graph });
}

function viewsOf({ trustView, answersAsTlc, countsAsTlc = answersAsTlc }: Options): ExploreOptions["views"] {
  if (trustView === true) return "declared";
  return countsAsTlc === true ? "both" : "completed";
}

/** Returns the threads of the search, with a note if the memory allows fewer than requested. */
function searchThreads(options: Options, megabytes: number, run: Run): number {
  const wanted = workersFor(options.workers, megabytes);
  const max = maxSearchThreads(megabytes);
  if (wanted <= max) return wanted;
  run.reporter.note(`A memory budget of ${megabytes} MB limits the explicit search to ${max} threads, not ${wanted}.`);
  return max;
}

/** Names the option that accepts a VIEW which could not be completed. */
function withViewAdvice(report: Evidence): Evidence {
  const advice = "; if the VIEW is a valid abstraction, pass --trust-view";
  const omissions = report.omissions.map((one) =>
    one.reason === "states" ? { ...one, detail: one.detail + advice } : one,
  );
  return { ...report, omissions };
}

/** Minimizes a lasso: the search reaches its cycle by a shortest path, but builds the cycle greedily. This is skipped
 *  if a POSTCONDITION has already seen the trace. */
async function withShorterLasso(problem: Problem, report: Evidence, seed: number, { budget }: Run): Promise<Evidence> {
  const lasso = report.findings.find(violatesLiveness);
  if (lasso === undefined || problem.postcondition !== null) return report;
  const { minimizeVerdict } = await import("../../../engines/simulation/minimize-verdict.ts");
  const shorter = await minimizeVerdict(problem, lasso, budget.child(), { mode: "bfs", seed });
  return mapFindings(report, (finding) => (finding === lasso ? shorter : finding));
}

/** Whether the search has expanded every state: its queue is empty, and no verdict has ended it early. */
function isExhaustive({ details: { search, isDone } }: ExploreResult, verdicts: readonly Verdict[]): boolean {
  if (search.queue > 0 || isDone === false) return false;
  return verdicts.every(
    (v) =>
      v.kind === "holds" ||
      (v.kind === "violated" && v.of !== "liveness") ||
      (v.kind === "unknown" && v.reason === "incomplete") ||
      (v.kind === "assumption" && search.distinct > 0),
  );
}
