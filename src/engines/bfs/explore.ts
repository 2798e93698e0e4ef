import type { Diagnostic } from "../../core/diagnostic/diagnostic.ts";
import { Asymmetry, EvaluationError } from "../../eval/explicit/index.ts";
import type { Problem } from "../../core/ir/ir.ts";
import { LivenessSearch } from "./liveness/index.ts";
import { trueOfAll } from "../../eval/temporal/true-of-all.ts";
import { engineDiagnostic } from "../../eval/verdict/catalogue.ts";
import { checkAssumptions } from "../../eval/verdict/check-assumptions.ts";
import { limitOrError } from "../../eval/verdict/limit-verdict.ts";
import type { Budget } from "../../runtime/index.ts";
import { type Reporter, silentReporter } from "../../eval/verdict/report.ts";
import { restricted, restrictionsOf } from "../../eval/verdict/restriction.ts";
import type { Untaken } from "../../eval/verdict/untaken.ts";
import { isExitVerdict, type Verdict } from "../../eval/verdict/verdict.ts";
import { splitVerdicts } from "../../eval/verdict/result.ts";
import type { SearchStatistics } from "../../search/counters.ts";
import type { ExploreOptions, ExploreResult } from "./explore-options.ts";
import { type Aspect, aspectOf } from "../../search/aspect.ts";
import { asksForQueue } from "../../search/facts.ts";
import { needsOneThread } from "../../search/needs-one-thread.ts";
import { asymmetricConstant } from "../../transforms/symmetry/asymmetric-constant.ts";
import { afterViolations } from "./violations.ts";
import { afterSearch } from "./after-search.ts";
import { BreadthFirstSearch } from "./breadth-first-search.ts";
import { type SearchTools, searchTools } from "../../search/search-tools.ts";
import { SharedSearch } from "../../search/shared-search.ts";
import type { PermutationGroup } from "../../transforms/symmetry/generate-group.ts";
import { symmetryGroup } from "../../transforms/symmetry/symmetry.ts";
import { vacuityOf } from "../../search/vacuity-of.ts";
import { hiddenInput } from "../../search/hidden-input.ts";
import { conclude, noBehaviours } from "../../eval/verdict/conclude.ts";
import { groupOfOrbits, type Orbits } from "../../transforms/symmetry/detected-orbits.ts";
import { mayDetectSymmetry, withDetectedSymmetry } from "./with-detected-symmetry.ts";

/** Checks every reachable state, in breadth-first order, as TLC does: so the first violation that is found is a
 *  shortest one. Ends with `holds` only when no state is left, or none within `depth`. Properties of whole behaviours are
 *  judged along the way, and at the end. SYMMETRY is used for as long as everything that is evaluated treats exchanged
 *  values alike; where something does not, the search begins anew without it. */
export async function explore(problem: Problem, wanted: ExploreOptions, reporter: Reporter): Promise<ExploreResult> {
  const options = { ...withSafeWorkers(problem, wanted), budget: wanted.budget.child() };
  const { aspect = "all", warnings = [] } = options.checkpoints?.saved ?? {};
  if (problem.symmetry === null && mayDetectSymmetry(options)) {
    let searches = 0;
    const kept: Diagnostic[] = [];
    return withDetectedSymmetry(problem, options, reporter, (own, orbits) =>
      searchStates(problem, aspect, { ...options, orbits, isRestart: searches++ > 0 }, own, kept),
    );
  }
  try {
    return await searchStates(problem, aspect, options, reporter, [...warnings]);
  } catch (error) {
    if (!(error instanceof Asymmetry) || problem.symmetry === null) throw error;
    const warning = engineDiagnostic(
      "W607",
      { symmetry: problem.symmetry.name, construct: constructIn(problem, error) },
      error.span,
    );
    options.disk?.clear();
    const checkpoints = options.checkpoints && { ...options.checkpoints, saved: null };
    return searchStates(problem, "without symmetry", { ...options, checkpoints }, reporter, [warning]);
  }
}

function withSafeWorkers(problem: Problem, options: ExploreOptions): ExploreOptions {
  if (options.depthFirst === true) {
    const needsLevels = options.depth !== null || options.bound !== undefined || options.checkpoints !== undefined;
    if (!needsLevels) return { ...options, workers: 1, detectsSymmetry: undefined };
    return withSafeWorkers(problem, { ...options, depthFirst: false });
  }
  return options.workers > 1 && needsOneThread(problem) ? { ...options, workers: 1 } : options;
}

/** `the CHOOSE in 'Priority'`; a constant is named already. */
function constructIn({ program }: Problem, { construct, span }: Asymmetry): string {
  if (construct.startsWith("'")) return construct;
  const around = program.definitions.filter(
    ({
      body: {
        span: { file, start, end },
      },
    }) => file === span.file && start <= span.start && span.end <= end,
  );
  const nearest = around.sort((a, b) => b.body.span.start - a.body.span.start).at(0);
  return `${construct}${nearest === undefined ? "" : ` in '${nearest.name}'`}`;
}

interface SearchOptions extends ExploreOptions {
  /** The detected symmetry, if one is used. */
  readonly orbits?: Orbits;
  /** An earlier search has checked the assumptions, and this one reads no register that they set. */
  readonly isRestart?: boolean;
}

async function searchStates(
  given: Problem,
  aspect: Aspect,
  options: SearchOptions,
  reporter: Reporter,
  warnings: Diagnostic[],
): Promise<ExploreResult> {
  const problem = aspectOf(given, aspect);
  const warn = warnerOf(warnings);
  const isDetected = options.orbits !== undefined;
  let group: PermutationGroup;
  try {
    group = isDetected ? groupOfOrbits(options.orbits) : symmetryGroup(problem);
  } catch (error) {
    if (error instanceof EvaluationError) return report([limitOrError(error.diagnostic, -1)], warnings, nothing);
    throw error;
  }
  const { workers, seed, now, profiler, comparesOrders } = options;
  const shared = new SharedSearch(workers);
  const print = (text: string): void => reporter.note(text);
  const { elements: symmetry, generators } = group;
  const identity = { symmetry, isDetected, comparesOrders, fingerprints: options.checkpoints?.saved?.fingerprints };
  const tools = searchTools(problem, { mode: "bfs", shared, ...identity, seed, now, profiler, print, warn });
  const { evaluator } = tools;
  const wrong = options.isRestart === true ? null : checkAssumptions(problem, evaluator);
  if (wrong !== null) return report([wrong], warnings, nothing);
  if (problem.init === null || problem.next === null) return report([noBehaviours().verdict], warnings, nothing);
  let violations: readonly Verdict[] = [];
  try {
    // temporal properties get a search of their own, without symmetry
    const apart =
      symmetry.length === 0
        ? null
        : asymmetricConstant({ ...problem, liveness: [] }, evaluator, generators, isDetected);
    if (apart !== null) throw apart;
    // where a property is about the search, the states are those that this one tells apart
    const isWhole = symmetry.length === 0 && (problem.view === null || asksForQueue(problem));
    const wantsGraph = isWhole && problem.liveness.length > 0;
    const onViolation = (): void => {
      if (Number.isInteger(Math.log2(search.violations.length)))
        options.onViolations?.(report([...search.violations], warnings, search.statistics()));
    };
    const settings = { ...options, aspect, wantsGraph, warnings, onViolation };
    const search = new BreadthFirstSearch(tools, settings, reporter);
    violations = search.violations;
    const observe = (): Promise<null> => {
      if (search.steps === options.bound?.steps && decidesBound(problem, search))
        options.bound.tell(reportOfBound(problem, search, warnings));
      return Promise.resolve(null);
    };
    let verdicts = wantsGraph
      ? await searchBehaviours(problem, search, options.budget, seed, warn)
      : [(await search.run(observe)) ?? search.holds()];
    if (search.isDone && problem.liveness.length > 0) {
      if (!isWhole) verdicts = await searchWholeStates(problem, search, options, warn);
      verdicts = verdicts.map(openBeyondDepth);
    }
    return finalReport(tools, search, verdicts, warnings);
  } catch (error) {
    if (!(error instanceof EvaluationError)) throw error;
    return report([...violations, limitOrError(error.diagnostic, -1)], warnings, nothing);
  }
}

/** Returns a function that adds a warning once for each location: a checkpoint may have it already. */
function warnerOf(warnings: Diagnostic[]): (warning: Diagnostic) => void {
  const keyOf = ({ code, span }: Diagnostic): string => `${code} ${span.file} ${span.start}`;
  return (warning) => {
    if (!warnings.map(keyOf).includes(keyOf(warning))) warnings.push(warning);
  };
}

function finalReport(
  tools: SearchTools,
  search: BreadthFirstSearch,
  verdicts: readonly Verdict[],
  warnings: Diagnostic[],
): ExploreResult {
  const { problem } = tools;
  const { isDone, violations } = search;
  if (isDone) warnings.push(...trueOfAll(problem));
  const { possible } = search.statistics();
  const isExit = isExitVerdict(verdicts[0]);
  const isOver = isExit || verdicts[0].kind === "holds";
  const after = isOver ? afterSearch({ ...tools, possible, ...search.holds(), isExit }) : [];
  const all = afterViolations(violations, after.length === 0 ? verdicts : after);
  const isClean = isDone && all.every((v) => v.kind === "holds" || v.kind === "unknown");
  const seen = isClean ? vacuityOf(problem, search.holds(), search.statistics()) : null;
  warnings.push(...(seen?.findings ?? []));
  const within = restrictionsOf(problem, search.isCut);
  const said = all.map((verdict) => restricted(search.withoutFalseDepth(verdict), within));
  const result = report(said, warnings, search.statistics(), seen?.untaken);
  return { ...result, details: { ...result.details, isDone } };
}

/** Whether the levels so far answer all that the bounded search would. */
function decidesBound(problem: Problem, search: BreadthFirstSearch): boolean {
  if (search.violations.length > 0) return false;
  const hasWitnesses = search.statistics().possible.every((count) => (count ?? 0) > 0);
  return problem.view === null && problem.liveness.length === 0 && hasWitnesses && hiddenInput(problem) === null;
}

/** Nothing is wrong within the steps that the search has done. */
function reportOfBound(problem: Problem, search: BreadthFirstSearch, warnings: readonly Diagnostic[]): ExploreResult {
  const { steps } = search;
  const holds = conclude({ verdicts: [{ kind: "holds", depth: steps, complete: false }], omissions: [] }).verdict;
  const seen = vacuityOf(problem, holds, search.statistics());
  const verdict = restricted(holds, restrictionsOf(problem, search.isCut));
  return { ...report([verdict], [...warnings, ...seen.findings], search.statistics(), seen.untaken), depth: steps };
}

/** Runs a search that keeps all states and steps, and judges properties of whole behaviours along the way and at the
 *  end. It is given up when there are more than `most` states. */
async function searchBehaviours(
  problem: Problem,
  search: BreadthFirstSearch,
  budget: Budget,
  seed: number,
  warn: (warning: Diagnostic) => void,
  most = Infinity,
): Promise<readonly Verdict[]> {
  const { graph } = search;
  const liveness = new LivenessSearch(problem, graph, budget, seed);
  const tooMany: Verdict = {
    kind: "unknown",
    depth: 0,
    reason: "incomplete",
    detail: `${liveness.names.join(", ")}: liveness is checked without the VIEW, which gives more than ${most} states`,
  };
  const verdict = await search.run(async () => (await liveness.look()) ?? (graph.size > most ? tooMany : null));
  if (verdict === null) return search.onGraph(() => liveness.conclude(search.holds(), search.isCut, warn));
  return [verdict.kind === "unknown" ? (liveness.found ?? verdict) : verdict];
}

/** Properties of whole behaviours are judged by whole states, of which a VIEW may leave no end. The search for them is
 *  given up when there are so many more than the VIEW tells apart; below the first number it is always gone through. */
const fewStates = 20_000;
const statesOfOneView = 100;

/** Judges properties of whole behaviours after a search that has taken many states for one: by VIEW or SYMMETRY. */
async function searchWholeStates(
  problem: Problem,
  reduced: BreadthFirstSearch,
  options: ExploreOptions,
  warn: (warning: Diagnostic) => void,
): Promise<readonly Verdict[]> {
  const { distinct } = reduced.statistics();
  const most = problem.view === null ? Infinity : Math.max(fewStates, statesOfOneView * distinct);
  const verdicts = await checkLiveness(problem, options, warn, most);
  const { depth } = reduced.holds();
  return verdicts.map((v) => (v.kind === "holds" || v.kind === "unknown" ? { ...v, depth } : v));
}

/** Judges properties of whole behaviours, and nothing else, by all states within the constraints, whatever VIEW and
 *  SYMMETRY say. `holds` is complete when all states are known, and else speaks for the behaviours that repeat themselves
 *  within its depth. Gives up where there are more than `most` states. */
export async function checkLiveness(
  problem: Problem,
  options: ExploreOptions,
  warn: (warning: Diagnostic) => void,
  most = Infinity,
): Promise<readonly Verdict[]> {
  const { workers, seed, now } = withSafeWorkers(problem, options);
  const aspect = "behaviours";
  const tools = searchTools(aspectOf(problem, aspect), { mode: "bfs", shared: new SharedSearch(workers), seed, now });
  tools.evaluator.assumption(); // its registers
  const settings = {
    ...options,
    workers,
    onState: undefined,
    onInitialStates: undefined,
    aspect,
    wantsGraph: true,
  } as const;
  const search = new BreadthFirstSearch(tools, settings, silentReporter);
  return searchBehaviours(problem, search, options.budget, seed, warn, most);
}

/** Nothing is known of the behaviours that go beyond the depth. */
function openBeyondDepth(verdict: Verdict): Verdict {
  if (verdict.kind !== "holds" || verdict.complete) return verdict;
  const { depth, temporal = [] } = verdict;
  const detail = `${temporal.join(", ")}: no counterexample among the behaviours within the depth bound; others were not checked`;
  return { kind: "unknown", depth, reason: "incomplete", cause: "bound", detail };
}

/** The state-space statistics of a search that found no state. */
const nothing: SearchStatistics = {
  generated: 0,
  distinct: 0,
  queue: 0,
  depth: 0,
  degrees: [],
  isShared: false,
  actions: [],
  possible: [],
  bytes: 0,
};

const optionalCounts = [
  "violations",
  "diskBytes",
  "spilledStates",
  "spilledFingerprints",
  "resumedStates",
  "detectedPermutations",
] as const;

function report(
  verdicts: readonly Verdict[],
  warnings: readonly Diagnostic[],
  search: SearchStatistics,
  untaken?: readonly Untaken[],
): ExploreResult {
  return {
    ...splitVerdicts(verdicts),
    omissions: [],
    warnings,
    details: { untaken, search },
    depth: Math.max(0, search.depth - 1),
    engine: "explicit",
    solver: "none",
    stats: {
      solverSeconds: 0,
      terms: 0,
      generated: search.generated,
      distinct: search.distinct,
      queue: search.queue,
      searchDepth: search.depth,
      ...Object.fromEntries(
        optionalCounts.flatMap((name) => (search[name] === undefined ? [] : [[name, search[name]]])),
      ),
    },
  };
}
