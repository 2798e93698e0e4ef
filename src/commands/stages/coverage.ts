// After a run, says what it has exercised. The goals cannot change how the checks are searched: every reduction stays on,
// and an error in a premise is not an error of the run. Those that the run has not decided get a search of their own.
import { type Goal, GoalTable, lackOfStates, watchedPremises } from "../../analysis/goals/index.ts";
import type { Checked } from "../answer/index.ts";
import { isEmpty, isExact, type QueryScope, scopeOf } from "../answer/scope.ts";
import { errorIn, isAboutSearch, isPastAssumptions } from "../../semantics/verdict/evidence.ts";
import { isError, isSuccess } from "../../semantics/verdict/verdict.ts";
import { tuning } from "../../runtime/index.ts";
import { actionReport } from "./goals/action-report.ts";
import { askForEmptiness, coveredDepth, decideGoals, type GoalTask } from "./goals/decide-goals.ts";
import { premiseReport } from "./goals/premise-report.ts";
import { seeksGoals } from "./goals/seeks-goals.ts";
import { WatchedGoals } from "./goals/watched-goals.ts";
import { type Advice, advisory } from "../runner/advisory.ts";
import type { Query, Work } from "../runner/stage.ts";
import type { NoState } from "../../semantics/verdict/fact.ts";

/** Decides the premises of the properties, and the actions that the main query has left open. */
export const coverage = advisory("goals", (query, { name, loadEngine }) => {
  const { options } = query;
  const { coverage: listsAll = false } = options;
  if (options.findVacuous === false || !seeksGoals(query)) return null;
  let advice: Advice | null = null;
  const watched = new WatchedGoals(listsAll);
  const after = (answer: Checked): Work | null => {
    const { model, problem } = answer;
    if (problem?.next == null || options.signal?.aborted === true || !isWorthGoals(answer, listsAll)) return null;
    const scope = scopeOfGoals(query, answer);
    if (isEmpty(scope)) return null; // the run has said so, which is more urgent
    const reportsEmpty = (facts: readonly NoState[]): boolean => {
      if (facts.length > 0) advice = { facts, renews: ["W603"] };
      return facts.length > 0;
    };
    const emptiness = lackOfStates(problem);
    if (reportsEmpty(emptiness ?? [])) return null;
    const mayBeEmpty = emptiness === null && scope.constraints.length > 0;
    const depth = coveredDepth(answer);
    const subject = { answer, problem, depth, listsAll };
    const reports = [actionReport(subject), premiseReport(subject)];
    const goals = reports.flatMap((report) => report.goals);
    const table = new GoalTable(problem, goals, lengthOf(answer, depth), isExact(scope));
    const addReports = (): void => {
      const own = { ...answer, warnings: answer.warnings.filter(({ code }) => code === "W603") };
      const { warnings, details } = reports.reduce((sofar: Checked, report) => report.addTo(sofar, table), own);
      const { untaken, innerActions } = details;
      advice = { warnings, renews: ["W603"], details: { untaken, innerActions, goals: details.goals } };
    };
    if (goals.length === 0 && !mayBeEmpty) {
      addReports();
      return null;
    }
    // `talus test` records the premises of a model that passes
    const isThorough = listsAll || (name === "test" && isSuccess(answer.verdict));
    const task = { model, options, table, answer, isThorough, loadEngine };
    return async (turn) => {
      if (mayBeEmpty && reportsEmpty(await askForEmptiness(task, turn))) return;
      watched.addTo(table, goals, depth);
      addSightings(task, goals);
      if (goals.length > 0) await decideGoals(task, turn);
      addReports();
    };
  };
  const { share, max } = tuning.stages.coverage;
  return {
    hints: { watchGoals: (problem) => watched.watch(problem), watchesPremises: true, keepsSample: true },
    reserve: listsAll ? { share } : { share, max },
    after,
    advise: () => advice,
    statistic: "goalSeconds",
  };
});

/** Records the premises that the main search has decided. It has no depth and no trace for those that it has seen. */
function addSightings({ table, answer, isThorough }: GoalTask, goals: readonly Goal[]): void {
  const sightings = answer.details.search?.sightings;
  if (sightings === undefined || coveredDepth(answer) < Infinity) return;
  for (const [premise, { name }] of watchedPremises(table.problem)) {
    if (!goals.includes(premise)) continue;
    if (sightings.unseenPremises.includes(name)) table.exclude(table.checksOf(premise)[0].name, Infinity);
    else if (sightings.seenPremises.includes(name) && !isThorough) table.reachSomewhere(premise);
  }
}

/** An answer with errors keeps the problem with sorted folds, even if its other checks have passed in every order. */
function scopeOfGoals(query: Query, answer: Checked): QueryScope {
  return scopeOf({ ...answer, model: answer.model.lowered === query.model.lowered ? query.model : answer.model });
}

/** A run that an error has ended has more urgent things to say. */
function isWorthGoals(answer: Checked, listsAll: boolean): boolean {
  if (answer.problem?.program.skipsUndefined === true) return false;
  const error = errorIn(answer);
  if (error === undefined || isAboutSearch(error)) return true;
  return isPastAssumptions(error) && (listsAll || answer.details.hasKeptGoing === true);
}

/** Returns the length of the behaviours in which a goal counts as exercised. Walks check the properties at any depth. */
function lengthOf({ bound, details, verdict }: Checked, depth: number): number {
  const hasNoBound =
    depth < 0 || isError(verdict) || details.engines?.some(({ engine }) => engine === "walks") === true;
  return hasNoBound ? Math.max(depth, bound ?? Infinity) : depth;
}
