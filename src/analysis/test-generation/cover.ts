import type { Sources } from "../../core/diagnostic/index.ts";
import { isResumable } from "../../engines/simulation/is-resumable.ts";
import { isBareNext, withCallersAsLabels } from "../../semantics/actions/index.ts";
import type { Reporter } from "../../semantics/verdict/report.ts";
import { type Budget, type Limit, tuning } from "../../runtime/index.ts";
import { type Goal as Formula, problemOfGoals } from "../goals/index.ts";
import { buildSuite, outcomesOf } from "./build-suite.ts";
import { type Choice, chooseFew } from "./choose-few.ts";
import { CoverageTracker } from "./coverage-tracker.ts";
import type { Generation } from "./generation.ts";
import type { CoverGoal, Missing, TestBehaviour, WithNext } from "./goal.ts";
import { ObservingStepper } from "./observing-stepper.ts";
import { searchBounded } from "./search-bounded.ts";
import { searchFormulas } from "./search-formulas.ts";
import { type Levels, searchLevels } from "./search-levels.ts";
import { searchWalks } from "./search-walks.ts";
import { nodesOf, statesOf } from "./state-graph.ts";
import { whyMissing } from "./why-missing.ts";

export interface CoverOptions {
  readonly goal: CoverGoal;
  /** The maximum number of steps of a behaviour; null for no limit. */
  readonly length: number | null;
  /** The maximum number of states to explore. */
  readonly maxStates: number;
  /** The maximum number of steps of all behaviours together; null for no limit. */
  readonly totalSteps: number | null;
  /** The maximum number of behaviours of the criterion "all". */
  readonly maxTests: number;
  /** Further goals, for any criterion. */
  readonly witnesses: readonly Formula[];
  readonly seed: number;
  readonly budget: Budget;
  /** The spec's sources, for explanations. */
  readonly sources: Sources;
}

export interface CoverReport {
  /** The generated tests, shortest first. */
  readonly behaviours: readonly TestBehaviour[];
  /** The goals that no behaviour covers. */
  readonly missing: readonly Missing[];
  /**
   * The limit that ended the search with goals left. Null if all reachable states were explored, so that the missing
   * goals are impossible. "steps": some were found, but the suite has no room for them.
   */
  readonly cut: "length" | "states" | "steps" | Limit | null;
  /** No behaviour enters some action that labels steps, or another goal is missing. An inner action alone is optional. */
  readonly lacksRequired: boolean;
  /** A missing goal may still be possible, because its condition could not be evaluated. */
  readonly isUndecided: boolean;
  /** With the criterion "all": the number of distinct outcomes of expressions in the behaviours. */
  readonly outcomes?: number;
  /** The number of distinct states that were found. */
  readonly states: number;
  /** The depth up to which all behaviours were explored. */
  readonly depth: number;
}

/**
 * Finds behaviours that cover the goals, within the problem's CONSTRAINTs. Except with the criterion "all", they are
 * few, and each goal within `maxStates` is reached by a shortest path. Throws an `EvaluationError` if a step cannot be
 * evaluated.
 */
export async function cover(given: WithNext, options: CoverOptions, reporter: Reporter): Promise<CoverReport> {
  const { goal: criterion, seed, budget, sources } = options;
  const problem = criterion === "all" ? { ...given, program: withCallersAsLabels(given.program, given.next) } : given;
  const tracker = new CoverageTracker(problem, criterion, options.witnesses);
  const stepper = new ObservingStepper(problem, seed, new Set(tracker.goals.map(({ span }) => span)));
  // each phase leaves some of the time to the later ones, so that a time limit loses no test
  const phase: Phase = (workSeconds = Infinity) => ({
    problem,
    tracker,
    stepper,
    seed,
    length: options.length ?? Infinity,
    budget: budget.child({ timeShare: tuning.tests.timeShare, workSeconds }),
  });
  const { cut, states, depth } = await search(phase, options, reporter);
  const tests = await select(phase(), options);
  const covered = new Set(tests.flatMap(({ covers }) => covers));
  const missing = tracker.goals.filter((goal) => !covered.has(goal) && !tracker.isChooser(goal));
  const reasons = whyMissing(phase(), sources, criterion === "branches" ? [] : tracker.missing, states);
  const variables = problem.program.variables.map(({ name }) => name);
  const lacksRoom = missing.some((goal) => tracker.found.has(goal));
  return {
    behaviours: tests.map(({ steps, covers }) => {
      const paths = steps.map((edge) => tracker.names.pathOf(edge)).map(({ names, action }) => ({ names, action }));
      // drivers dispatch on the label, which is of no use if it is Next
      const named = steps.map((edge, i) =>
        isBareNext(problem, edge.action) ? { ...edge, action: paths[i].action } : edge,
      );
      return {
        trace: { variables, states: statesOf(named) },
        covers,
        paths,
        ...(criterion === "all" && { routes: nodesOf(steps).map(({ observed }) => observed?.route ?? []) }),
      };
    }),
    missing: missing.map((goal) => ({ ...goal, why: reasons.get(goal) ?? null })),
    cut: missing.length === 0 ? null : lacksRoom ? "steps" : cut,
    isUndecided: missing.some((goal) => tracker.isUndecided(goal)),
    lacksRequired: missing.some((goal) =>
      tracker.isRequired(
        goal,
        tests.map(({ steps }) => steps),
      ),
    ),
    ...(criterion === "all" && { outcomes: outcomesOf(tests.flatMap(({ steps }) => steps)).size }),
    states: states.length,
    depth,
  };
}

const canWalk = (problem: WithNext): boolean => isResumable(problemOfGoals(problem, []));

/** Starts a phase, which may have a limit on its work. */
type Phase = (workSeconds?: number) => Generation;

/** Runs the searches while goals are missing. Only walks see outcomes, so for the criterion "all" they come first. */
async function search(phase: Phase, options: CoverOptions, reporter: Reporter): Promise<Levels> {
  const { goal, maxStates, totalSteps } = options;
  const { problem, tracker } = phase();
  const walksFirst = goal === "all" && canWalk(problem);
  if (walksFirst) await searchWalks(phase(), () => false);
  const workSeconds = walksFirst ? tuning.tests.levels.seconds : Infinity;
  // the behaviours of walks may be longer than they need be
  const needsShorter = walksFirst && [...tracker.found.values()].flat().length > (totalSteps ?? Infinity);
  const isDone = (): boolean => tracker.isDone && !needsShorter;
  const levels = await searchLevels(phase(), { maxStates, workSeconds, isDone }, reporter);
  const walked = tracker.outcomes.size;
  if ((levels.cut === "states" || levels.cut === "timeout") && canWalk(problem)) {
    if (!walksFirst) await searchWalks(phase(), () => tracker.isDone);
    await searchFormulas(phase());
    const formulas = tracker.missing.flatMap((one) => tracker.formulas.get(one) ?? []);
    const branches = tracker.missing.flatMap((one) => tracker.targets.get(one) ?? []);
    await searchBounded(phase(tuning.tests.bounded.seconds), formulas, branches);
  }
  if (walksFirst) await searchOutcomes(phase, walked);
  return levels;
}

/** Gives the open outcomes to the bounded search. Before and after it, walks explore the neighbourhood of any outcomes
 *  that other searches have added to the first `walked`. */
async function searchOutcomes(phase: Phase, walked: number): Promise<void> {
  const { tracker, stepper } = phase();
  const walkIfMoreThan = async (count: number): Promise<void> => {
    if (tracker.outcomes.size > count) await searchWalks(phase(tuning.tests.laterWalks.seconds), () => false);
  };
  await walkIfMoreThan(walked);
  const known = tracker.outcomes.size;
  await searchBounded(phase(tuning.tests.outcomes.seconds), [], stepper.openOutcomes);
  await walkIfMoreThan(known);
}

async function select(
  generation: Generation,
  { goal, totalSteps, maxTests }: CoverOptions,
): Promise<readonly Choice[]> {
  const { problem, tracker, budget } = generation;
  const maxSteps = totalSteps ?? Infinity;
  if (goal === "all" && canWalk(problem))
    return buildSuite(generation, { maxSteps, maxTests, wantedSteps: totalSteps ?? tuning.tests.suite.steps });
  return chooseFew(
    tracker.found,
    (steps) => tracker.coveredBy(steps, () => budget.spent() === null),
    maxSteps,
    tracker.essential,
  );
}
