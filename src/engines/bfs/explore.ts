import { invariant } from "../../base/invariant.ts";
import { remember } from "../../base/remember.ts";
import { checksOf } from "../../core/ir/checks-of.ts";
import { writesRegister } from "../../core/ir/effects.ts";
import type { Diagnostic } from "../../core/diagnostic/diagnostic.ts";
import { Asymmetry, EvaluationError } from "../../semantics/evaluator/index.ts";
import type { Problem } from "../../core/ir/ir.ts";
import { LivenessSearch } from "./liveness/index.ts";
import { trueOfAll } from "../../semantics/temporal/true-of-all.ts";
import { engineDiagnostic } from "../../semantics/verdict/catalogue.ts";
import { checkAssumptions } from "../../semantics/verdict/check-assumptions.ts";
import { limitOrError } from "../../semantics/verdict/limit-verdict.ts";
import { type Reporter, silentReporter } from "../../semantics/verdict/report.ts";
import { isExitVerdict, type Unknown, type Verdict } from "../../semantics/verdict/verdict.ts";
import type { SearchStatistics } from "../shared/states/counters.ts";
import type { BreadthFirstSettings, ExploreOptions } from "./explore-options.ts";
import type { ExploreResult } from "./explore-result.ts";
import { type Aspect, aspectOf } from "../shared/states/aspect.ts";
import { asksForQueue, type Facts } from "../shared/states/facts.ts";
import { needsOneThread } from "../shared/states/needs-one-thread.ts";
import { asymmetricConstant } from "../shared/symmetry/asymmetric-constant.ts";
import { constructIn } from "./construct-in.ts";
import { openBeyondDepth } from "./open-beyond-depth.ts";
import { warnerOf } from "./warner-of.ts";
import { asymmetricInit } from "./asymmetric-init.ts";
import { nothing, report } from "./report.ts";
import { afterViolations } from "./store/violations.ts";
import { afterSearch, asksOnlyPostcondition } from "../shared/states/after-search.ts";
import { hashSeedOf } from "./checkpoint/checkpoint.ts";
import { checkpointsOfBoth } from "./checkpoint/checkpoints-of-both.ts";
import { BreadthFirstSearch } from "./breadth-first-search.ts";
import { needsCircuit, obstaclesToCompiling } from "./compiled/index.ts";
import { announcingObstacles, type Finished, HandOver, type ObserveEach } from "./hand-over/index.ts";
import { type SearchTools, searchTools } from "../shared/states/search-tools.ts";
import { SharedSearch } from "../shared/states/shared-search.ts";
import type { PermutationGroup } from "../shared/symmetry/generate-group.ts";
import { symmetryGroup } from "../shared/symmetry/symmetry.ts";
import { twinsMayPrevent, twinsPay } from "./twins-pay.ts";
import { markPhase } from "../../runtime/mark-phase.ts";
import { vacuityOf } from "../shared/states/vacuity-of.ts";
import { hiddenInput } from "../shared/states/hidden-input.ts";
import { groupOfOrbits, type Orbits } from "../shared/symmetry/detected-orbits.ts";
import { mayDetectSymmetry, withDetectedSymmetry } from "./with-detected-symmetry.ts";
import {
  cover,
  idsOf,
  narrowed,
  noBehaviours,
  type Reach,
  safetyOf,
  untilStopped,
} from "../../semantics/verdict/coverage.ts";
import { type Evidence, evidenceOf, isAboutSearch, mapFindings } from "../../semantics/verdict/evidence.ts";
import { evaluation } from "../../semantics/verdict/obligation.ts";
import { withCompletedView } from "./with-completed-view.ts";
import { trustedView } from "../../semantics/verdict/restriction.ts";
import { asSample } from "../shared/states/as-sample.ts";
import { factsIn, isRefutation, withFacts } from "../../semantics/verdict/fact.ts";
import { factsBehind } from "../../semantics/verdict/facts-behind.ts";

/** Checks every reachable state, in breadth-first order, as TLC does: so the first violation that is found is a
 *  shortest one. It finishes only when no state is left, or none within `depth`. Properties of whole behaviours are
 *  judged along the way, and at the end. SYMMETRY is used for as long as everything that is evaluated treats exchanged
 *  values alike; where something does not, the search begins anew without it. */
export async function explore(problem: Problem, wanted: ExploreOptions, reporter: Reporter): Promise<ExploreResult> {
  const result = await withCompletedView(problem, wanted, reporter, searchWithSymmetry);
  markPhase?.("end");
  return asSample(problem, result, wanted.depthFirst);
}

async function searchWithSymmetry(
  problem: Problem,
  wanted: ExploreOptions,
  reporter: Reporter,
): Promise<ExploreResult> {
  const options = { ...withSafeWorkers(problem, wanted), budget: wanted.budget.child() };
  const { aspect = "all", warnings = [] } = options.checkpoints?.saved?.reduced ?? options.checkpoints?.saved ?? {};
  if (problem.symmetry === null && mayDetectSymmetry(options)) {
    let searches = 0;
    const kept: Diagnostic[] = [];
    return withDetectedSymmetry(problem, options, reporter, (own, orbits) =>
      searchStates(problem, aspect, { ...options, orbits, isRestart: searches++ > 0 }, own, kept),
    );
  }
  return withDeclaredSymmetry(problem, aspect, options, reporter, warnings);
}

/** After an asymmetry, restarts with NOTE(twins) if that pays, and otherwise without SYMMETRY. */
async function withDeclaredSymmetry(
  problem: Problem,
  aspect: Aspect,
  options: ExploreOptions,
  reporter: Reporter,
  warnings: readonly Diagnostic[],
): Promise<ExploreResult> {
  const groupOf = remember(symmetryGroup);
  const restart = (): SearchOptions => {
    options.checkpoints?.discard();
    options.disk?.release();
    return { ...options, groupOf, checkpoints: options.checkpoints && { ...options.checkpoints, saved: null } };
  };
  const usesTwins = options.checkpoints?.saved?.usesTwins === true;
  try {
    try {
      return await searchStates(problem, aspect, { ...options, groupOf, usesTwins }, reporter, [...warnings]);
    } catch (error) {
      const mayHelp = error instanceof Asymmetry && !usesTwins && twinsMayPrevent(problem, error);
      if (!mayHelp) throw error;
      try {
        if (!twinsPay(problem, groupOf(problem), options)) throw error;
        return await searchStates(problem, aspect, { ...restart(), usesTwins: true }, reporter, []);
      } catch (later) {
        throw later instanceof Asymmetry ? error : later; // by NOTE(hidden-errors), that may be any evaluation error
      }
    }
  } catch (error) {
    if (!(error instanceof Asymmetry) || problem.symmetry === null) throw error;
    const warning = engineDiagnostic(
      "W607",
      { symmetry: problem.symmetry.name, construct: constructIn(problem, error) },
      error.span,
    );
    return searchStates(problem, "without symmetry", restart(), reporter, [warning]);
  }
}

function withSafeWorkers(problem: Problem, options: ExploreOptions): ExploreOptions {
  if (options.depthFirst === true) {
    const needsLevels = options.depth !== null || options.bound !== undefined || options.checkpoints !== undefined;
    if (!needsLevels) return { ...options, workers: 1, detectsSymmetry: undefined };
    return withSafeWorkers(problem, { ...options, depthFirst: false });
  }
  if (options.periodic && writesRegister(problem.program, options.periodic.expr)) return { ...options, workers: 1 };
  return options.workers > 1 && needsOneThread(problem) ? { ...options, workers: 1 } : options;
}

interface SearchOptions extends ExploreOptions {
  /** The detected symmetry, if one is used. */
  readonly orbits?: Orbits;
  /** An earlier search has checked the assumptions, and this one reads no register that they set. */
  readonly isRestart?: boolean;
  /** Whether a choice among twins keeps SYMMETRY; see NOTE(twins). */
  readonly usesTwins?: boolean;
  /** Keeps the declared group for a restart. */
  readonly groupOf?: typeof symmetryGroup;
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
    group = isDetected ? groupOfOrbits(options.orbits) : (options.groupOf ?? symmetryGroup)(problem);
  } catch (error) {
    if (error instanceof EvaluationError) return report([limitOrError(error.diagnostic, -1)], warnings, nothing);
    throw error;
  }
  const { workers, seed, now, profiler, usesTwins } = options;
  const shared = new SharedSearch(workers);
  const print = options.isMuted === true ? undefined : (text: string): void => reporter.note(text);
  const { elements: symmetry, generators } = group;
  const checkpoints = options.checkpoints && checkpointsOfBoth(options.checkpoints);
  const [saved, hashSeed] = [checkpoints?.first.saved?.fingerprints, hashSeedOf(checkpoints?.first, options)];
  const identity = { symmetry, isDetected, hashSeed, fingerprints: saved === "features" ? undefined : saved };
  const tools = searchTools(problem, { mode: "bfs", shared, ...identity, usesTwins, seed, now, profiler, print, warn });
  const { evaluator } = tools;
  const wrong = options.isRestart === true ? null : checkAssumptions(problem, evaluator);
  if (wrong !== null) return report([wrong], warnings, nothing);
  if (problem.init === null || problem.next === null)
    return { ...report([], warnings, nothing), covered: [noBehaviours(problem)] };
  let violations: readonly Verdict[] = [];
  try {
    // temporal properties get a search of their own, without symmetry
    const apart =
      symmetry.length === 0
        ? null
        : (asymmetricConstant({ ...problem, liveness: [] }, evaluator, generators) ??
          asymmetricInit(tools, generators));
    if (apart !== null) throw apart;
    // where a property is about the search, the states are those that this one tells apart
    const isWhole = symmetry.length === 0 && (problem.view === null || asksForQueue(problem));
    const wantsGraph = isWhole && problem.liveness.length > 0;
    const onViolation = (found: readonly Verdict[], statistics: () => SearchStatistics): void => {
      violations = found;
      if (Number.isInteger(Math.log2(violations.length)))
        options.onViolations?.(report([...violations], warnings, statistics()));
    };
    const settings = { ...options, aspect, wantsGraph, warnings, onViolation, checkpoints: checkpoints?.first };
    const searched = wantsGraph
      ? await searchBehaviours(tools, settings, reporter)
      : await searchSafety(tools, settings, reporter, warnings);
    const { search, sample, sightings } = searched;
    let { ended } = searched;
    if (search.isDone && problem.liveness.length > 0) {
      const second = checkpoints?.second((disk) => search.writeCheckpoint(disk));
      if (!isWhole) ended = await searchWholeStates(problem, search, { ...options, checkpoints: second });
      ended = openBeyondDepth(ended);
    }
    const result = finalReport({ ...search.tools, facts: withTotals(tools, search) }, search, ended, warnings);
    const statistics = { ...result.details.search, ...(sample && { sample }), ...(sightings && { sightings }) };
    return { ...result, details: { ...result.details, search: statistics } };
  } catch (error) {
    if (!(error instanceof EvaluationError)) throw error;
    return report([...violations, limitOrError(error.diagnostic, -1)], warnings, nothing);
  }
}

/** A search that has ended. `ended` has the findings that have ended it, or else the coverage of its temporal properties. */
interface Searched extends Omit<Finished, "verdict"> {
  readonly ended: Evidence;
}

/** Runs a breadth-first search, which is compiled if it may be and takes long. */
async function runSearch(
  tools: SearchTools,
  settings: BreadthFirstSettings,
  reporter: Reporter,
  observeOwn: ObserveEach,
): Promise<Finished> {
  const { compile, onLevel } = settings;
  const observe: ObserveEach = async (one, isNew) => {
    const verdict = await observeOwn(one, isNew);
    if (verdict === null && isNew && one.store.queued > 0) await onLevel?.(one.tools.facts.shared.distinct, one.steps);
    return verdict;
  };
  const obstacles = compile === "never" ? [] : obstaclesToCompiling(tools.problem, settings);
  if (obstacles.length > 0) markPhase?.(`no circuit: ${obstacles[0].reason}`);
  if (compile !== "never" && obstacles.length === 0) return new HandOver(tools, settings, reporter, observe).run();
  if (settings.checkpoints?.saved?.fingerprints === "features") throw needsCircuit(obstacles.at(0));
  const search = new BreadthFirstSearch(
    tools,
    settings,
    announcingObstacles(reporter, settings, () => obstacles),
  );
  return { search, verdict: await search.run(() => observe(search, true)) };
}

async function searchSafety(
  tools: SearchTools,
  settings: BreadthFirstSettings,
  reporter: Reporter,
  warnings: readonly Diagnostic[],
): Promise<Searched> {
  const [{ problem }, { bound }] = [tools, settings];
  const { verdict, ...finished } = await runSearch(tools, settings, reporter, (one, isNew) => {
    if (isNew && one.steps === bound?.steps && decidesBound(problem, one)) {
      one.audit.checkSample();
      bound.tell(reportOfBound(problem, one, warnings));
    }
    return Promise.resolve(null);
  });
  return { ...finished, ended: evidenceOf(verdict === null ? [] : [verdict]) };
}

/** Gives the facts that the evaluator reads for a POSTCONDITION the totals of the search that has ended. */
function withTotals({ facts }: SearchTools, { tools }: BreadthFirstSearch): Facts {
  if (tools.facts === facts) return facts;
  const { generated, distinct, expanded } = tools.facts.shared;
  facts.shared.restore(generated, distinct, expanded);
  facts.diameter = tools.facts.diameter;
  facts.initial = tools.facts.initial;
  return facts;
}

/** `ended` has the findings that have ended the search, or else the coverage of its temporal properties. */
function finalReport(
  tools: SearchTools,
  search: BreadthFirstSearch,
  ended: Evidence,
  warnings: Diagnostic[],
): ExploreResult {
  const { problem } = tools;
  const { isDone, violations } = search;
  if (isDone) warnings.push(...trueOfAll(problem));
  const { possible } = search.statistics();
  const exit = ended.findings.find((finding): finding is Unknown => isExitVerdict(finding));
  const reach: Reach =
    exit === undefined
      ? search.reach
      : { ...search.reach, extent: "exit", depth: withoutFalseDepth(search, exit).depth };
  const isOver = exit !== undefined || ended.findings.length === 0;
  const after = isOver ? afterSearch({ ...tools, possible, reach }) : evidenceOf([]);
  const limits = exit !== undefined && asksOnlyPostcondition(problem) ? [] : ended.findings;
  const findings = afterViolations(violations, after.findings.length === 0 ? limits : after.findings).map((finding) =>
    withoutFalseDepth(search, finding),
  );
  const isClean = findings.every(({ kind }) => kind === "unknown");
  const seen = isDone && isClean ? vacuityOf(problem, search.reach, search.statistics()) : null;
  warnings.push(...(seen?.findings ?? []));
  const isSafe = isDone && findings.every(isAfterSearch);
  const searched =
    findings.length === 0
      ? [cover(safetyOf(problem), reach), ...ended.covered]
      : isSafe
        ? [cover(safetyOf(problem), reach)]
        : untilStopped(problem, findings, reach.within);
  const result = report(findings, warnings, search.statistics(), seen?.untaken);
  return {
    ...result,
    facts: factsIn(result, ended, seen),
    stats: { ...result.stats, ...(search.audit.states > 0 && { auditedStates: search.audit.states }) },
    covered: [
      ...searched,
      ...(isClean || isSafe ? after.covered : []),
      ...(isClean && exit !== undefined ? ended.covered : []),
    ],
    details: { ...result.details, isDone },
  };
}

/** An `unknown` claims that there is no error within fewer steps than its trace, which needs levels. */
const withoutFalseDepth = <V extends Verdict>({ isDepthFirst }: BreadthFirstSearch, verdict: V): V =>
  isDepthFirst && verdict.kind === "unknown" ? { ...verdict, depth: -1 } : verdict;

/** Whether the finding of a finished search says nothing against safety: it is an error of the search as a whole or of its
 *  graph, or a limit that hides no error. */
function isAfterSearch(finding: Verdict): boolean {
  if (finding.kind === "unknown") return isLimit(finding) && finding.cause !== "unconfirmed";
  return finding.kind === "assumption"
    ? isAboutSearch(finding)
    : finding.kind === "violated" && finding.of === "liveness";
}

/** Whether the time, the memory, the disk or the user has ended some work. */
const isLimit = (finding: Verdict): boolean =>
  finding.kind === "unknown" && (finding.reason !== "incomplete" || finding.cause === "disk");

/** Whether the levels so far answer all that the bounded search would. */
function decidesBound(problem: Problem, search: BreadthFirstSearch): boolean {
  if (search.violations.length > 0) return false;
  const hasWitnesses = search.statistics().possible.every((count) => (count ?? 0) > 0);
  return (
    trustedView(problem) === null && problem.liveness.length === 0 && hasWitnesses && hiddenInput(problem) === null
  );
}

/** Nothing is wrong within the steps that the search has done. */
function reportOfBound(problem: Problem, search: BreadthFirstSearch, warnings: readonly Diagnostic[]): ExploreResult {
  const { steps } = search;
  const reach: Reach = { ...search.reach, extent: "bound", depth: steps };
  const seen = vacuityOf(problem, reach, search.statistics());
  const witnessed = idsOf("possible", checksOf(problem, "possible"));
  const covered = [cover([...safetyOf(problem), ...witnessed], reach)];
  const result = report([], [...warnings, ...seen.findings], search.statistics(), seen.untaken);
  return { ...result, facts: factsIn(result, seen), covered, depth: steps };
}

/** Runs a search that keeps all states and steps, and judges properties of whole behaviours along the way and at the
 *  end. It is given up when there are more than `most` states. */
async function searchBehaviours(
  tools: SearchTools,
  settings: BreadthFirstSettings,
  reporter: Reporter,
  most = Infinity,
): Promise<Searched> {
  // each search looks for cycles at the same sizes of its graph, so a hand-over does not change the answer
  const livenessOf = remember((one: BreadthFirstSearch): LivenessSearch => {
    const { graph, atoms, tellCycles } = one;
    invariant(atoms !== null, "a search for behaviours builds a graph");
    return new LivenessSearch(tools.problem, graph, atoms, settings.budget, settings.seed, tellCycles, () => one.bytes);
  }, new WeakMap<BreadthFirstSearch, LivenessSearch>());
  const tooMany = ({ names }: LivenessSearch): Verdict => ({
    kind: "unknown",
    depth: 0,
    reason: "incomplete",
    detail: `${names.join(", ")}: liveness is checked without the VIEW, which gives more than ${most} states`,
  });
  const { verdict, ...finished } = await runSearch(tools, settings, reporter, async (one) => {
    const found = await livenessOf(one).look(most < Infinity ? Infinity : one.expectedStates);
    one.hasLasso = livenessOf(one).found !== null;
    return found ?? (one.graph.size > most ? tooMany(livenessOf(one)) : null);
  });
  const { search } = finished;
  const liveness = livenessOf(search);
  if (verdict === null) {
    const ended = await search.onGraph(() => liveness.finish(search.reach, search.isCut));
    const failure = ended.findings.some(isLimit) ? search.saveComplete() : null;
    return { ...finished, ended: failure === null ? ended : evidenceOf([failure]) };
  }
  if (isExitVerdict(verdict) && search.isDepthFirst)
    return { search, ended: await liveness.finishAtExit(verdict, search.reach) };
  return { ...finished, ended: evidenceOf([verdict.kind === "unknown" ? (liveness.found ?? verdict) : verdict]) };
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
): Promise<Evidence> {
  const { distinct } = reduced.statistics();
  const most = problem.view === null ? Infinity : Math.max(fewStates, statesOfOneView * distinct);
  const whole = await checkLiveness(problem, options, most);
  const { depth, within } = reduced.reach;
  const temporal = narrowed(whole.covered, ({ kind }) => kind === "temporal");
  return {
    ...mapFindings(whole, (finding) => (finding.kind === "unknown" ? { ...finding, depth } : finding)),
    covered: temporal.map((coverage) => ({ ...coverage, depth, within })),
  };
}

/** Judges properties of whole behaviours, and nothing else, by all states within the constraints, whatever VIEW and
 *  SYMMETRY say. The coverage is of all states if they are known, and else of the behaviours that repeat themselves
 *  within its depth. Gives up where there are more than `most` states. */
export async function checkLiveness(problem: Problem, options: ExploreOptions, most = Infinity): Promise<Evidence> {
  const { workers, seed, now } = withSafeWorkers(problem, options);
  const aspect = "behaviours";
  // the warnings of Next are another search's to report, but a circuit traps until they have been raised
  const warnings = [...(options.checkpoints?.saved?.warnings ?? [])];
  const hashSeed = hashSeedOf(options.checkpoints, options);
  const own = {
    mode: "bfs",
    shared: new SharedSearch(workers),
    seed,
    hashSeed,
    now,
    warn: warnerOf(warnings),
  } as const;
  const tools = searchTools(aspectOf(problem, aspect), own);
  tools.evaluator.assumption(); // its registers
  const settings = {
    ...options,
    workers,
    onState: undefined,
    onLevel: undefined,
    onInitialStates: undefined,
    periodic: undefined,
    keepsSample: false,
    watched: undefined,
    aspect,
    wantsGraph: true,
    warnings,
  } as const;
  const { search, ended: found } = await searchBehaviours(tools, settings, silentReporter, most);
  const ended = withFacts(found, factsBehind(warnings).filter(isRefutation));
  if (ended.findings.length > 0) return ended;
  return { ...ended, covered: [cover([evaluation], search.reach), ...ended.covered] };
}
