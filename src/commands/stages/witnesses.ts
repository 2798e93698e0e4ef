// `--witness` and _POSSIBLE. They get a search of their own, without VIEW and SYMMETRY, which could hide one. So they
// turn off no engine or reduction of the main query.
import { GoalTable, hidingConstraints, searchGoals } from "../../analysis/goals/index.ts";
import type { Checked, CommandName } from "../answer/index.ts";
import type { Diagnostic } from "../../core/diagnostic/index.ts";
import { mayReadRegister } from "../../core/ir/effects.ts";
import { disputeWarnings, isDisputeWarning, placeOf } from "../../frontend/value-flow/index.ts";
import { errorIn, isAboutSearch, isPastAssumptions } from "../../semantics/verdict/evidence.ts";
import { isExact, scopeOf } from "../answer/scope.ts";
import { tuning } from "../../runtime/index.ts";
import { boundOf, type Options } from "../task/options.ts";
import type { Unconcluded } from "../runner/answer/answer-of.ts";
import { decideGoals, workFor } from "./goals/decide-goals.ts";
import { orBugReport } from "../task/or-bug-report.ts";
import { type PosedWitnesses, poseWitnesses } from "./goals/pose-witnesses.ts";
import { seeksGoals } from "./goals/seeks-goals.ts";
import { witnessDisputes } from "./goals/witness-disputes.ts";
import { countedStatus, withWitnesses } from "./goals/witness-evidence.ts";
import type { Command, Part, Query, Stage, Turn } from "../runner/stage.ts";
import { inSortedOrder } from "./fold-orders.ts";
import { type Fact, withFacts } from "../../semantics/verdict/fact.ts";

/** Decides whether some behaviour reaches each witness. After an error of the main query, that takes `keepGoing`. */
export const witnesses: Stage = (query, command) => {
  const { model, options } = query;
  const { witnesses: texts = [] } = options;
  const hasPossible = (model.config?.possible ?? []).length > 0;
  if (texts.length === 0 && !(hasPossible && seeksGoals(query))) return null;
  const posed = poseWitnesses(model, texts);
  return posed === null || "errors" in posed ? posed : partFor(posed, query, command);
};

/** Their searches count the states of _POSSIBLE as TLC does, and checkpoints, jobs and recorded results rely on it. */
const countingCommands: readonly CommandName[] = ["explore", "merge", "test"];

/** They answer whether one given engine reaches a witness. */
const fixedEngineCommands: readonly CommandName[] = ["simulate", "test"];

/** Whether the main query can do without _POSSIBLE: nothing reads its counts, and a search of its own can decide it. */
function canOmitPossible({ problem, goals, isGenerated }: PosedWitnesses, table: GoalTable): boolean {
  const { program, postcondition } = problem;
  if (isGenerated || (postcondition !== null && mayReadRegister(program, postcondition.expr))) return false;
  const possible = goals.filter(({ source }) => source === "_POSSIBLE");
  return possible.length > 0 && possible.every((goal) => table.obstacleOf(goal) === null);
}

function partFor(posed: PosedWitnesses, { model, options }: Query, { name, loadEngine }: Command): Part {
  const { scope, problem, goals } = posed;
  const length = options.depth ?? (name === "explore" ? undefined : boundOf(options)) ?? Infinity;
  const table = new GoalTable(problem, goals, length, isExact(scopeOf({ model, problem })));
  const isCounting = countingCommands.includes(name);
  // the jobs of a cluster read the whole configuration
  const omitsPossible = !isCounting && options.elsewhere === undefined && canOmitPossible(posed, table);
  const areAllCounted = isCounting && goals.every(({ source }) => source === "_POSSIBLE");
  const disputes = disputeWarnings(witnessDisputes(posed));
  const warnings: Diagnostic[] = [];
  const crashes: Fact[] = [];
  let searched: Checked | undefined;
  let hasFinished = false;

  const search = async (turn: Turn, own: Options): Promise<void> => {
    if (!fixedEngineCommands.includes(name)) await searchBriefly(table, own, turn);
    searched = (await searchWithEngines(posed, table, own, turn)) ?? searched;
    hasFinished = turn.budget.spent() === null;
  };
  const finish = async (main: Checked, turn: Turn): Promise<void> => {
    for (const goal of goals) if (countedStatus(main, goal, problem) === "unreachable") table.close(goal);
    // without its VIEW, a finite model may be infinite
    const workSeconds = problem.view === null ? undefined : workFor(main, true).engine;
    if (areAllCounted)
      await decideGoals({ model: scope, options, table, answer: main, isThorough: true, loadEngine }, turn);
    else if (!hasFinished) await search(turn, { ...options, signal: turn.budget.child({ workSeconds }).signal });
    const missed = goals.filter((goal) => table.resultOf(goal).status !== "reached");
    if (missed.length === 0) return;
    turn.report();
    const unconstrained = missed.map((goal) => goal.unconstrained);
    warnings.push(...(await hidingConstraints(problem, unconstrained, turn.budget)));
  };
  const guarded = async (work: () => Promise<void>): Promise<void> => void crashes.push(...(await orBugReport(work)));
  const join = (main: Checked): Unconcluded => {
    // the diagnostic of a witness may quote its expression
    const sources = new Map([...(searched?.model.sources ?? []), ...scope.sources, ...main.model.sources]);
    const answer = { ...main, model: { ...main.model, request: model.request, sources } };
    if (main.obligations === undefined) return answer;
    // a trace is no witness in a model whose assumptions fail
    const results = hasFailedAtStart(main) ? new GoalTable(problem, goals) : table;
    const warned = new Set(main.warnings.filter(isDisputeWarning).map(({ span }) => placeOf(span)));
    const all = [...main.warnings, ...disputes.filter(({ span }) => !warned.has(placeOf(span))), ...warnings];
    return withWitnesses(withFacts({ ...answer, warnings: all }, crashes), { goals, table: results, searched });
  };
  // an undecided main query would use up a time limit, so the witnesses then get a turn before it
  const goesFirst = options.timeoutSeconds != null && !areAllCounted;
  return {
    mainQuery: { model: omitsPossible ? { ...model, request: { ...model.request, omitsPossible } } : model, options },
    before: goesFirst ? (turn) => guarded(() => search(turn, options)) : undefined,
    reserve: { share: tuning.stages.required },
    after: (main) => (mayGoOn(main, options) ? (turn) => guarded(() => finish(main, turn)) : null),
    join,
    statistic: "goalSeconds",
  };
}

/** Most witnesses are near, and then no worker has to start. */
function searchBriefly(table: GoalTable, { seed }: Options, { budget }: Turn): Promise<void> {
  const { share, work } = tuning.goals.witnesses;
  return searchGoals(table, { budget: budget.child({ timeShare: share }), seed, workSeconds: work, shortens: true });
}

/** Gives the open goals to the engines of the command. */
async function searchWithEngines(
  { scope, goals }: PosedWitnesses,
  table: GoalTable,
  options: Options,
  turn: Turn,
): Promise<Checked | undefined> {
  const open = table.openForEngines;
  if (open.length === 0 || turn.budget.spent() !== null) return undefined;
  turn.report();
  options.onNote?.("Searching for witnesses.");
  const { askForGoals, goalModel } = await import("./goals/goal-query.ts");
  const negated = goalModel(scope, table, open);
  // Quint's second translation gets the goals as text, and that of an action has parts of the first translation in it
  const isPortable = negated.isPrinted && goals.every(({ source }) => source !== "action");
  const model = isPortable ? negated.model : inSortedOrder(negated.model);
  return askForGoals(table, { ...negated, model }, { options }, turn.ask);
}

function hasFailedAtStart(main: Checked): boolean {
  const error = errorIn(main);
  return error !== undefined && !isPastAssumptions(error);
}

function mayGoOn(main: Checked, { keepGoing, signal }: Options): boolean {
  if (main.problem === null || hasFailedAtStart(main) || signal?.aborted === true) return false;
  const error = errorIn(main);
  return error === undefined || isAboutSearch(error) || keepGoing === true;
}
