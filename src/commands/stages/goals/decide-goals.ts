// Decides goals after a run, in this thread, and with a work budget in proportion to that run.
import { type GoalTable, problemOfGoals, searchGoals } from "../../../analysis/goals/index.ts";
import type { Checked, EngineName } from "../../answer/index.ts";
import { strongest } from "../../../semantics/verdict/coverage.ts";
import { proofIn } from "../../../semantics/verdict/evidence.ts";
import { evaluation } from "../../../semantics/verdict/obligation.ts";
import { withinLimits } from "../../portfolio/strategy.ts";
import { tuning } from "../../../runtime/index.ts";
import { defaultLength, type Options } from "../../task/options.ts";
import { inlineOptions } from "../../task/run.ts";
import { runAlone } from "../../runner/run-alone.ts";
import type { Command, Query, Search, Turn } from "../../runner/stage.ts";
import { sideQuery } from "../side-query.ts";
import { factsIn, type NoState } from "../../../semantics/verdict/fact.ts";

/** The explicit search's part of the time that the run has left. */
const searchShare = 0.75;

/** The goals of a finished run. `model` poses the problem of the table. */
export interface GoalTask extends Omit<Query, "search">, Pick<Command, "loadEngine"> {
  readonly table: GoalTable;
  readonly answer: Checked;
  /** A verdict or a listing depends on the goals, so they get more work, and short traces. */
  readonly isThorough: boolean;
}

/** Searches for the open goals explicitly, and then by `askAnsweringEngine`. */
export async function decideGoals(task: GoalTask, turn: Turn): Promise<void> {
  const { table, answer, options, isThorough } = task;
  const budget = turn.budget.child({ timeShare: searchShare });
  const workSeconds = workFor(answer, isThorough).search;
  const walkSeconds = isThorough ? workSeconds : Math.min(workSeconds, worthOfWalks(task));
  const effort = { workSeconds, walkSeconds, shortens: isThorough, isBrief: !isThorough };
  await searchGoals(table, { budget, seed: options.seed, ...effort });
  await askAnsweringEngine(task, turn);
}

/** Returns the most work that walks are worth. After a complete explicit search without reductions, a second one decides
 *  all goals in about the same time, and walks can only save that. */
function worthOfWalks({ answer, loadEngine }: GoalTask): number {
  const { view, symmetry } = answer.model.config ?? {};
  const isExplicit = loadEngine !== undefined && engineOf(answer, true) === "explore";
  const isRepeatable = isExplicit && coveredDepth(answer) === Infinity && view == null && symmetry == null;
  return isRepeatable ? tuning.goals.share * workOf(answer) : Infinity;
}

/** Gives the open goals to the engine that has given the answer, which is the most likely to exclude them. */
export async function askAnsweringEngine(task: GoalTask, { budget, ask, report }: Turn): Promise<void> {
  const { table, answer, loadEngine } = task;
  const length = coveredDepth(answer);
  const open = table.openWithin(length);
  if (open.length === 0 || loadEngine === undefined || budget.spent() !== null) return;
  report();
  const { askForGoals, goalModel } = await import("./goal-query.ts");
  const goals = goalModel(task.model, table, open);
  const engine = engineOf(answer, goals.isPrinted);
  const { memoryMegabytes, encoding, crossCheck, poll } = task.options;
  const { signal } = budget.child({ workSeconds: workFor(answer, task.isThorough).engine });
  const options: Options = {
    // a bounded search that has seen every behaviour does so again at the same depth
    ...(engine === "bounded" && { length: Math.max(defaultLength, answer.depth + 1) }),
    ...(length < Infinity && { length, bound: length }),
    ...inlineOptions,
    memoryMegabytes,
    encoding,
    crossCheck,
    signal,
    poll,
    workers: 1,
    detectsSymmetry: true,
    circuitSample: answer.details.search?.sample,
    besideOthers: true,
  };
  const strategy = withinLimits(await loadEngine(engine));
  const search: Search = (model, own) => runAlone("check", strategy, model, own);
  await askForGoals(table, goals, { options, search }, ask);
}

/** Returns the fact that no initial state is within the constraints, if the bounded search shows it. The engines that
 *  compute an invariant do not test that. */
export async function askForEmptiness(task: GoalTask, { budget, ask }: Turn): Promise<readonly NoState[]> {
  const { model, table, answer, loadEngine } = task;
  const isProof = strongest(answer.covered, evaluation)?.basis.kind !== "search" && coveredDepth(answer) === Infinity;
  if (!isProof || loadEngine === undefined || budget.spent() !== null) return [];
  const share = budget.child({ workSeconds: workFor(answer, task.isThorough).engine });
  const own = { length: 1, findVacuous: true, crossCheck: false };
  const behaviours = { ...model, problem: problemOfGoals(table.problem, []) };
  const found = await ask(sideQuery(behaviours, task.options, await loadEngine("bounded"), share, own));
  return factsIn(found).filter((fact) => fact.kind === "lack" && fact.of !== "fair behaviour");
}

/** Returns the engine that is the most likely to answer another query about the same behaviours. */
export function engineOf(answer: Checked, canProve: boolean): EngineName {
  if (proofIn(answer) !== undefined) return canProve ? "proof" : "diagrams";
  return answer.engine === "bmc" ? "bounded" : answer.engine === "diagrams" ? "diagrams" : "explore";
}

/** Returns the depth up to which the run has checked all behaviours: `Infinity` if it is complete, and at least -1. */
export function coveredDepth({ covered, verdict }: Checked): number {
  const coverage = strongest(covered, evaluation);
  if (coverage?.extent === "all") return Infinity;
  // a prover that gives up has checked the initial states, but its answer is not about them
  return coverage === undefined || (coverage.depth === 0 && verdict.kind === "unknown") ? -1 : coverage.depth;
}

/** Returns the work seconds of a run. */
export const workOf = ({ stats, details }: Checked): number =>
  Math.max(stats.workSeconds ?? 0, ...(details.engines ?? []).map(({ seconds }) => seconds));

/** Returns the work seconds of the explicit search for goals, and of the engine after it. */
export function workFor(answer: Checked, isThorough: boolean): Record<"search" | "engine", number> {
  const { share, min, complete, thorough } = tuning.goals;
  const run = workOf(answer);
  if (isThorough) return { search: Math.max(thorough.min, run), engine: Math.max(thorough.min, thorough.factor * run) };
  // the search for goals ignores a VIEW, and so has far more states
  const isOutOfReach = answer.model.config?.view != null && run > complete.maxWithView;
  const isRepeated = coveredDepth(answer) === Infinity && !isOutOfReach;
  const repetition = isRepeated ? Math.min(complete.max, complete.factor * run) : 0;
  return { search: Math.max(min.search, share * run), engine: Math.max(min.engine, share * run, repetition) };
}
