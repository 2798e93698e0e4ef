import { plural } from "../../base/format-count.ts";
import { type Budget, tuning } from "../../runtime/index.ts";
import { chooseEncoding } from "../../../encodings/index.ts";
import { createAfterAssumptions, replay } from "../../semantics/evaluator/index.ts";
import { withoutChecks } from "../../core/ir/checks-of.ts";
import type { Problem } from "../../core/ir/ir.ts";
import { isSolverName } from "../../solver/index.ts";
import type { Trace } from "../../core/trace/trace.ts";
import { checkAssumptions } from "../../semantics/verdict/check-assumptions.ts";
import { ReplayRefused } from "../../semantics/verdict/confirm.ts";
import type { ExploreOptions } from "../../engines/bfs/explore-options.ts";
import type { ExploreResult } from "../../engines/bfs/explore-result.ts";
import { type CheckOptions, type Reporter, silentReporter } from "../../semantics/verdict/report.ts";
import type { Evidence } from "../../semantics/verdict/evidence.ts";
import type { AcceptanceOptions } from "./accepts.ts";
import { compareLayers, type LayerComparison } from "./compare-layers.ts";
import { compareLiveness, type LivenessComparison, noLiveness } from "./compare-liveness.ts";
import { type Engines, realEngines } from "./engines.ts";
import type { Enumeration } from "./enumerate.ts";
import { furtherPoints } from "./further-faults.ts";
import { type Fault, faultOf, faultText } from "./fault.ts";
import { checkParty, enumerationParty, exploreParty, nearest, type Party } from "./party.ts";
import type { LostState } from "./lost-state.ts";
import { type PartyName, type Point, refusedPoint } from "./point.ts";
import { type Opinions, opinionPoints } from "./opinion.ts";
import { partyPoints } from "./party-points.ts";
import { type Asked, lostByExplore, stateAlone, wayTo } from "./way-to.ts";
import { verdictOf } from "../../semantics/verdict/conclude.ts";

export interface CompareOptions extends CheckOptions {
  /** States that the enumeration makes at most. */
  readonly states: number;
  /** The threads of the explicit search. Default 1. */
  readonly workers?: number | undefined;
  /** The explicit search does not go on under the completed VIEW. Default false. */
  readonly trustView?: boolean | undefined;
  /** Seconds since 1970, for JavaTime. */
  readonly now: () => number;
  /** Takes the rows so far, whenever there are more. */
  readonly onPoints?: ((points: readonly Point[]) => void) | undefined;
}

/** A counterexample of one of the parties. */
export interface Artefact {
  readonly name: PartyName;
  readonly finding: string;
  /** What it claims; null where that was not told before it was refused. */
  readonly wrong: Fault | null;
  readonly trace: Trace;
}

export interface Comparison {
  readonly parties: readonly Party[];
  /** Points beyond those that `pointsOf` makes of the parties and their opinions. */
  readonly points: readonly Point[];
  /** Null where there is nothing to enumerate: an assumption is false, or there is no Next. */
  readonly enumeration: Enumeration | null;
  readonly artefacts: readonly Artefact[];
  readonly liveness: LivenessComparison;
  /** The first state that only one checker has; null where none is known. */
  readonly lost: LostState | null;
  /** A way to a state that one checker misses, by the one that has found it. Cost: that of a search. */
  readonly wayTo: (lost: LostState) => Promise<Trace>;
  readonly stats: Evidence["stats"];
}

/** What another checker adds to a comparison. */
export interface Witness {
  readonly party: Party | null;
  readonly points: readonly Point[];
  /** On properties about whole behaviours; null where it was not asked. */
  readonly opinions: Opinions | null;
}

/** Everything that the checkers were compared in. */
export function pointsOf(
  { parties, points, liveness }: Comparison,
  more: Witness = { party: null, points: [], opinions: null },
): readonly Point[] {
  return [
    ...partyPoints(more.party === null ? parties : [...parties, more.party]),
    ...points,
    ...opinionPoints(more.opinions === null ? liveness.opinions : [...liveness.opinions, more.opinions]),
    ...liveness.points,
    ...more.points,
  ];
}

/** Runs bounded model checking, `explore` and a small enumeration of states to the same depth and compares what they
 *  say: the verdict, what is wrong, the length of a shortest counterexample, whether each side accepts the other's
 *  trace, the states at small depths, and each property about whole behaviours. A state at the bound is looked at and
 *  not expanded, by all. */
export async function compareEngines(
  given: Problem,
  options: CompareOptions,
  reporter: Reporter,
  engines: Engines = realEngines,
): Promise<Comparison> {
  const problem: Problem = { ...withoutChecks(given, "possible"), liveness: [], postcondition: null };
  if (checkAssumptions(problem) !== null || problem.init === null || problem.next === null)
    return withoutBehaviour(problem, options, reporter, engines);
  const share = (timeShare: number): Budget => options.budget.child({ timeShare });
  const workSeconds = options.budget.deadline.left() === null ? tuning.budgets.comparedRow : undefined;
  const acceptance = (): AcceptanceOptions =>
    symbolicSettings(options, options.budget.child({ timeShare: 0.4, workSeconds }));
  const checked = await checkOrRefusal(problem, { ...options, budget: share(0.4) }, reporter, engines);
  const bounded = checked instanceof ReplayRefused ? {} : { check: plural(Math.max(0, checked.depth), "step") };
  options.onPoints?.([coveredPoint(bounded)]);
  const views = options.trustView === true ? "declared" : "both";
  const search = { ...exploreOptions(options, share(0.3)), workers: options.workers ?? 1, views } as const;
  const explored = await engines.explore(problem, search, reporter);
  const explicit = `${plural(Math.max(0, explored.depth), "step")}, ${plural(explored.details.search.distinct, "state")}`;
  options.onPoints?.([coveredPoint({ ...bounded, explore: explicit })]);
  const enumeration = enumerateWith(problem, options, share(0.4), engines);
  const asked: Asked = {
    enumeration,
    check: (question, length) =>
      engines.check(question, { ...options, length, maxErrors: 1, budget: share(0.3) }, silentReporter),
    explore: (question, onState) =>
      engines.explore(question, { ...exploreOptions(options, share(0.3)), onState }, silentReporter),
  };
  const identified = problem.view !== null || problem.symmetry !== null;
  const exploring = exploreParty(explored, enumeration, identified);
  const lost = await lostByExplore(problem, exploring, asked);
  const others = [enumerationParty(enumeration), lost === null ? exploring : { ...exploring, lost }];
  const isRefused = checked instanceof ReplayRefused;
  const parties = isRefused ? others : [checkParty(checked, enumeration, options.length), ...others];
  const points: Point[] = [];
  const add = (more: readonly Point[]): void => {
    points.push(...more);
    options.onPoints?.([...partyPoints(parties), ...points]);
  };
  add(isRefused ? [refusedPoint("the trace of check", checked)] : checkTracePoint(problem, checked));
  add(await explicitTracePoint(problem, enumeration, acceptance(), engines));
  const layers = isRefused ? nothingAt : await compareLayers(problem, options.length, acceptance(), engines);
  add(layers.points);
  const isAlike = !isRefused && partyPoints(parties).every((p) => p.agree !== false);
  const further = await furtherPoints(problem, isAlike ? enumeration.findings : [], async (rest) => {
    const known = enumerateWith(rest, options, share(0.3), engines);
    const ofCheck = checkParty(await asked.check(rest, options.length), known, options.length);
    const ofExplore = exploreParty(await asked.explore(rest), known, identified);
    return { parties: [ofCheck, enumerationParty(known), ofExplore], findings: known.findings };
  });
  add(further);
  const liveness = await compareLiveness(given, { options, share, acceptance, engines });
  return {
    parties,
    points,
    enumeration,
    artefacts: [...artefactsOf(checked), ...explicitArtefacts(enumeration, explored)],
    liveness,
    lost: layers.lost ?? lost,
    wayTo: (state) => wayTo(problem, state, asked),
    stats: { ...(isRefused ? nothingSpent : checked.stats), distinct: enumeration.states.length },
  };
}

/** The only row of a comparison that is stopped before the checkers have all run. */
const coveredPoint = (said: Point["said"]): Point => ({ what: "covered", said, agree: null, note: null });

const nothingAt: LayerComparison = { points: [], lost: null };
const nothingSpent = { solverSeconds: 0, terms: 0 };

/** Assumptions, and nothing else, are judged by the same evaluator for all engines here: only TLC can say something
 *  new. */
async function withoutBehaviour(
  problem: Problem,
  options: CompareOptions,
  reporter: Reporter,
  engines: Engines,
): Promise<Comparison> {
  const evidence = await engines.check(problem, { ...options, maxErrors: 1 }, reporter);
  const [verdict, { stats }] = [verdictOf(evidence), evidence];
  const open =
    verdict.kind === "unknown"
      ? verdict.detail
      : verdict.kind === "error"
        ? (verdict.diagnostics[0]?.message ?? "")
        : null;
  const party: Party = {
    name: "check",
    open,
    verdict: verdict.kind,
    wrong: null,
    states: null,
    distinct: null,
    expected: [],
  };
  return {
    parties: [party],
    points: [],
    enumeration: null,
    artefacts: [],
    liveness: noLiveness,
    lost: null,
    wayTo: stateAlone,
    stats,
  };
}

async function checkOrRefusal(
  problem: Problem,
  options: CompareOptions,
  reporter: Reporter,
  engines: Engines,
): Promise<Evidence | ReplayRefused> {
  try {
    return await engines.check(problem, { ...options, maxErrors: 1 }, reporter);
  } catch (error) {
    if (error instanceof ReplayRefused) return error;
    throw error;
  }
}

function exploreOptions(options: CompareOptions, budget: Budget): ExploreOptions {
  const { length, seed, now } = options;
  return { depth: length, workers: 1, compile: "never", seed, budget, now };
}

function enumerateWith(problem: Problem, options: CompareOptions, budget: Budget, engines: Engines): Enumeration {
  const expired = (): boolean => budget.spent() !== null;
  return engines.enumerate(problem, { depth: options.length, states: options.states, expired });
}

function symbolicSettings(options: CheckOptions, budget: Budget): AcceptanceOptions {
  return {
    solver: isSolverName(options.solver) ? options.solver : "auto",
    encoding: chooseEncoding(options.encoding, options.solver),
    budget,
  };
}

function checkTracePoint(problem: Problem, report: Evidence): readonly Point[] {
  const verdict = verdictOf(report);
  if (!("trace" in verdict) || verdict.trace.states.length === 0) return [];
  const { evaluator, atLevel } = createAfterAssumptions(problem.program);
  const answer = replay(problem, evaluator, verdict.trace, null, atLevel);
  const said = { check: "found", enumeration: answer.ok ? "accepted" : answer.undecided ? "cannot tell" : "refused" };
  return [
    {
      what: "the trace of check",
      said,
      agree: answer.ok ? true : answer.undecided ? null : false,
      note: answer.ok ? null : answer.reason,
    },
  ];
}

async function explicitTracePoint(
  problem: Problem,
  enumeration: Enumeration,
  settings: AcceptanceOptions,
  engines: Engines,
): Promise<readonly Point[]> {
  const [finding] = nearest(enumeration.findings);
  if (finding === undefined || finding.trace.states.length === 0) return [];
  const answer = await engines.accepts(problem, finding.trace, settings);
  const text = { accepted: "accepted", refused: "refused", unknown: "cannot tell" }[answer.kind];
  const note =
    answer.kind === "refused"
      ? `check does not reach state ${answer.state + 1}`
      : answer.kind === "unknown"
        ? answer.reason
        : null;
  return [
    {
      what: "the explicit trace",
      said: { check: text, enumeration: "found" },
      agree: answer.kind === "unknown" ? null : answer.kind === "accepted",
      note,
    },
  ];
}

function artefactsOf(checked: Evidence | ReplayRefused): readonly Artefact[] {
  if (!(checked instanceof ReplayRefused)) return artefactOf("check", checked);
  return [{ name: "check", finding: "rejected by the explicit evaluator", wrong: null, trace: checked.trace }];
}

function explicitArtefacts(enumeration: Enumeration, explored: ExploreResult): readonly Artefact[] {
  const [finding] = nearest(enumeration.findings);
  const own: readonly Artefact[] =
    finding === undefined || finding.trace.states.length === 0
      ? []
      : [{ name: "enumeration", finding: faultText(finding.wrong), wrong: finding.wrong, trace: finding.trace }];
  return [...own, ...artefactOf("explore", explored)];
}

function artefactOf(name: Artefact["name"], report: Evidence): readonly Artefact[] {
  const verdict = verdictOf(report);
  const wrong = faultOf(verdict);
  return wrong !== null && "trace" in verdict && verdict.trace.states.length > 0
    ? [{ name, finding: faultText(wrong), wrong, trace: verdict.trace }]
    : [];
}
