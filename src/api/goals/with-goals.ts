// After a run, says what it has exercised. The goals get a search of their own, so they cannot change how the checks are
// searched: every reduction stays on, and an error in a premise is not an error of the run.
import { GoalTable, searchGoals } from "../../analysis/goals/index.ts";
import type { Checked, EngineName } from "../../answer/index.ts";
import { strongest } from "../../eval/verdict/coverage.ts";
import { errorIn, isAboutSearch, isPastAssumptions } from "../../eval/verdict/evidence.ts";
import { evaluation } from "../../eval/verdict/obligation.ts";
import { omitsBehaviours } from "../../eval/verdict/omission.ts";
import type { Model } from "../../frontend/model/index.ts";
import type { Strategy } from "../../portfolio/strategy.ts";
import { Budget, stopwatch, tuning } from "../../runtime/index.ts";
import type { Command } from "../answer-all.ts";
import type { Options } from "../options.ts";
import { actionReport } from "./action-report.ts";
import { possibleReport } from "./possible-report.ts";
import { premiseReport } from "./premise-report.ts";
import { isError } from "../../eval/verdict/verdict.ts";
import { orBugReport } from "./or-bug-report.ts";

/** A parameter, since the library for browsers has only the bounded search. */
export type LoadStrategy = (engine: EngineName) => Promise<Strategy>;

/** Runs a command, and then decides the premises, the actions and _POSSIBLE. They get the end of the time limit. */
export async function withGoals(
  model: Model,
  options: Options,
  load: LoadStrategy,
  command: Command,
): Promise<Checked> {
  const { findVacuous, besideOthers, timeoutSeconds, coverage = false } = options;
  const isUnwanted = findVacuous === false && (model.config?.possible ?? []).length === 0;
  if (isUnwanted || options.answersAsTlc === true || besideOthers === true || model.request.mutation !== undefined)
    return command(model, options);
  const budget = new Budget(options);
  const { share, max } = tuning.goals.time;
  const answer = await command(model, {
    ...options,
    timeoutSeconds:
      timeoutSeconds && timeoutSeconds - (coverage ? timeoutSeconds / 2 : Math.min(max, share * timeoutSeconds)),
  });
  return addGoals(answer, options, load, budget);
}

/** Returns the answer with the results of its goals. `isThorough`: a verdict or a listing depends on them. */
export async function addGoals(
  answer: Checked,
  options: Options,
  load: LoadStrategy,
  budget: Budget,
  isThorough = false,
): Promise<Checked> {
  const { problem, omissions, stats } = answer;
  const { coverage = false } = options;
  if (problem?.next == null || !isWorthGoals(answer, coverage)) return answer;
  const elapsed = stopwatch();
  const depth = coveredDepth(answer);
  const subject = { answer, problem, depth, listsAll: coverage };
  const possible = possibleReport(subject, budget);
  const reports =
    options.findVacuous === false || budget.signal.aborted
      ? [possible]
      : [actionReport(subject), premiseReport(subject), possible];
  const goals = reports.flatMap((report) => report.goals);
  const table = new GoalTable(problem, goals, lengthOf(answer, depth), !omissions.some(omitsBehaviours));
  const isWanted = coverage || possible.goals.length > 0;
  const work = workFor(answer, depth, isWanted || isThorough);
  const onLong = (): void => options.onDraft?.(possible.draft(), budget.millisecondsLeft());
  const search = { budget: budget.child({ timeShare: tuning.goals.time.walks }), seed: options.seed, onLong };
  const failures = await orBugReport(async () => {
    await searchGoals(table, { ...search, workSeconds: work.search, shortens: isWanted });
    if (table.openWithin(depth).length === 0) return [];
    const { decideGoals } = await import("./decide-goals.ts");
    await decideGoals(table, answer, options, {
      budget: budget.child({ workSeconds: work.engine }),
      length: depth,
      load,
    });
    return [];
  });
  let whole: Checked = { ...answer, warnings: [...answer.warnings, ...failures] };
  for (const report of reports) whole = await report.addTo(whole, table);
  if (goals.length === 0) return whole;
  const rounded = (seconds: number): number => Math.round(1000 * seconds) / 1000;
  const goalSeconds = rounded(elapsed());
  return { ...whole, stats: { ...stats, wallSeconds: rounded((stats.wallSeconds ?? 0) + goalSeconds), goalSeconds } };
}

/** A run that an error has ended, or that has no behaviours, has more urgent things to say. */
function isWorthGoals(answer: Checked, listsAll: boolean): boolean {
  const { problem, warnings, details } = answer;
  if (problem?.program.skipsUndefined === true || warnings.some(({ code }) => code === "W601" || code === "W602"))
    return false;
  const error = errorIn(answer);
  if (error === undefined || isAboutSearch(error)) return true;
  return isPastAssumptions(error) && (listsAll || details.hasKeptGoing === true);
}

/** Returns the depth up to which the run has checked all behaviours: `Infinity` if it is complete, and at least -1. */
function coveredDepth({ covered, verdict }: Checked): number {
  const coverage = strongest(covered, evaluation);
  if (coverage?.extent === "all") return Infinity;
  // a prover that gives up has checked the initial states, but its answer is not about them
  return coverage === undefined || (coverage.depth === 0 && verdict.kind === "unknown") ? -1 : coverage.depth;
}

/** Returns the length of the behaviours in which a goal counts as exercised. Walks check the properties at any depth. */
function lengthOf({ bound, details, verdict }: Checked, depth: number): number {
  const hasNoBound =
    depth < 0 || isError(verdict) || details.engines?.some(({ engine }) => engine === "walks") === true;
  return hasNoBound ? Math.max(depth, bound ?? Infinity) : depth;
}

/** Returns the work seconds of the explicit search for goals, and of the engine after it. */
function workFor({ stats, details }: Checked, depth: number, isThorough: boolean): Record<"search" | "engine", number> {
  const { share, min, complete, thorough } = tuning.goals;
  const run = Math.max(stats.workSeconds ?? 0, ...(details.engines ?? []).map(({ seconds }) => seconds));
  if (isThorough) return { search: Math.max(thorough.min, run), engine: Math.max(thorough.min, thorough.factor * run) };
  const repetition = depth === Infinity ? Math.min(complete.max, complete.factor * run) : 0;
  return { search: Math.max(min.search, share * run), engine: Math.max(min.engine, share * run, repetition) };
}
