// Chooses the VIEW of a search: the completed one of NOTE(completed view), and the declared one only where TLC's counts
// are part of the answer, or where the completed one has too many states.
import { formatCount } from "../../base/format-count.ts";
import { mayHave } from "../../core/ir/effects.ts";
import type { NamedExpr, Problem } from "../../core/ir/ir.ts";
import { tuning } from "../../runtime/index.ts";
import { engineDiagnostic } from "../../semantics/verdict/catalogue.ts";
import { cover, narrowed, safetyOf } from "../../semantics/verdict/coverage.ts";
import { errorIn, withOmissions } from "../../semantics/verdict/evidence.ts";
import { isSafety } from "../../semantics/verdict/obligation.ts";
import { type Reporter, silentReporter } from "../../semantics/verdict/report.ts";
import { constraintsOf } from "../../semantics/verdict/restriction.ts";
import { completeView, missingFromView } from "../shared/states/complete-view.ts";
import type { ExploreOptions } from "./explore-options.ts";
import type { ExploreResult } from "./explore-result.ts";
import { warnerOf } from "./warner-of.ts";
import { factsIn } from "../../semantics/verdict/fact.ts";

type Search = (problem: Problem, options: ExploreOptions, reporter: Reporter) => Promise<ExploreResult>;

/** A search whose VIEW lacks the variables `added`. */
interface Task {
  readonly problem: Problem;
  readonly view: NamedExpr;
  readonly added: readonly number[];
  readonly options: ExploreOptions;
  readonly reporter: Reporter;
  readonly search: Search;
}

/** Ends a search that has found no error within `depth` steps. */
class TooManyStates {
  readonly depth: number;
  /** The end of the sentence "With these variables, the search ...". */
  readonly reason: string;
  constructor(depth: number, reason: string) {
    this.depth = depth;
    this.reason = reason;
  }
}

const readsStatistics = mayHave(["statistic", "queue", "other"]);

/** Runs `search` under the views that `options.views` asks for, and joins the results. */
export async function withCompletedView(
  problem: Problem,
  given: ExploreOptions,
  reporter: Reporter,
  search: Search,
): Promise<ExploreResult> {
  const { program, view, postcondition } = problem;
  const savedView = given.checkpoints?.saved?.addedToView;
  const isTrusted = (given.views ?? "declared") === "declared" && savedView === undefined;
  if (view === null || isTrusted) return search(problem, given, reporter);
  const missing = missingFromView(problem);
  // another build may have found another cone
  const fits = savedView === undefined || missing.every((variable) => savedView.includes(variable));
  if (!fits) reporter.note(`The resumed search starts again from Init: its VIEW ${view.name} lacks a variable.`);
  const [options, added] = fits ? [given, savedView ?? missing] : [fromInit(given), missing];
  if (added.length === 0) return search(completeView(problem, added), { ...options, addedToView: added }, reporter);
  const task = { problem, view, added, options, reporter, search };
  const saved = options.checkpoints?.saved ?? null;
  if (saved?.counted !== undefined) return afterDeclared(task, saved.counted);
  const wantsCounts =
    given.views === "both" || (postcondition !== null && readsStatistics(program, postcondition.expr));
  if (saved === null ? wantsCounts : saved.addedToView === undefined) {
    const counted = await searchDeclared(task);
    if (counted.details.isDone !== true || errorIn(counted) !== undefined) return counted;
    // a search that may go deeper keeps its own checkpoint
    const checkpoints = counted.details.search.queue === 0 ? options.checkpoints : undefined;
    return afterDeclared({ ...task, options: fromInit({ ...options, checkpoints }) }, counted);
  }
  const completed = await searchCompleted(task, limitByProbes(task));
  if (!(completed instanceof TooManyStates)) return completed;
  return withLostStates(task, await searchDeclared({ ...task, options: fromInit(options) }), completed);
}

/** Returns the options of a further search. The checkpoint stays until that search replaces it. */
function fromInit(options: ExploreOptions): ExploreOptions {
  const { disk, checkpoints } = options;
  disk?.release();
  return { ...options, onInitialStates: undefined, checkpoints: checkpoints && { ...checkpoints, saved: null } };
}

/** Such a search may skip states, so it finishes no depth, and its trace need not be a shortest one. */
async function searchDeclared({ problem, options, reporter, search }: Task): Promise<ExploreResult> {
  const step: Reporter["step"] = (progress) => reporter.step({ ...progress, done: false });
  const result = await search(problem, options, { ...reporter, step });
  return errorIn(result) === undefined ? result : { ...result, details: { ...result.details, isShortest: false } };
}

/** Returns the number of states that a completed search may have, once it has so many. */
type Limit = (distinct: number) => Promise<number>;

async function searchCompleted(task: Task, limitAt: Limit): Promise<ExploreResult | TooManyStates> {
  const { problem, added, options, reporter, search } = task;
  const onLevel: ExploreOptions["onLevel"] = async (distinct, steps) => {
    if (distinct <= tuning.view.minStates || distinct <= (await limitAt(distinct))) return;
    throw new TooManyStates(steps, `had not ended after ${formatCount(distinct)} states`);
  };
  try {
    const result = await search(completeView(problem, added), { ...options, addedToView: added, onLevel }, reporter);
    const [limit] = result.findings;
    // with a checkpoint, the user can go on with more memory
    if (limit?.kind === "unknown" && limit.reason === "memory" && limit.cause !== "unconfirmed" && !options.checkpoints)
      return new TooManyStates(limit.depth, "ran out of memory");
    const addedToView = namesOf(task);
    return { ...result, details: { ...result.details, search: { ...result.details.search, addedToView } } };
  } catch (thrown) {
    if (thrown instanceof TooManyStates) return thrown;
    throw thrown;
  }
}

/** Learns the number of views from short searches under the declared VIEW. Each gets a few percent of the states so far. */
function limitByProbes({ problem, options, search }: Task): Limit {
  const { statesPerView, probeGrowth } = tuning.view;
  const { depth, seed, now, budget, compile } = options;
  let [limit, isFinal] = [0, false];
  return async (distinct) => {
    if (isFinal || distinct <= limit) return limit;
    limit = probeGrowth * distinct;
    const onLevel: ExploreOptions["onLevel"] = async (views) => {
      if (views * statesPerView > limit) throw new TooManyStates(-1, "");
    };
    const probe = { depth, seed, now, budget, compile, workers: 1, crossCheck: false, isMuted: true, onLevel };
    try {
      const result = await search(safetyPart(problem), probe, silentReporter);
      isFinal = result.details.isDone === true || errorIn(result) !== undefined;
      if (isFinal) limit = statesPerView * result.details.search.distinct;
    } catch (thrown) {
      if (!(thrown instanceof TooManyStates)) throw thrown;
    }
    return limit;
  };
}

const safetyPart = (problem: Problem): Problem => ({ ...problem, liveness: [], postcondition: null });

/** Checks the safety properties again. `counted` has found no error under the declared VIEW, and keeps its counts. */
async function afterDeclared(task: Task, counted: ExploreResult): Promise<ExploreResult> {
  const { problem, view, reporter } = task;
  const stored = {
    ...counted,
    details: { ...counted.details, search: { ...counted.details.search, sample: undefined } },
  };
  const options = { ...task.options, counted: stored, isMuted: true, periodic: undefined, keepsSample: false };
  const second = { ...task, problem: safetyPart(problem), options, reporter: { ...reporter, note: () => {} } };
  const limit = tuning.view.statesPerView * counted.details.search.distinct;
  const completed = await searchCompleted(second, () => Promise.resolve(limit));
  if (completed instanceof TooManyStates) return withLostStates(task, counted, completed);
  const warnings = [...counted.warnings];
  completed.warnings.forEach(warnerOf(warnings));
  const facts = factsIn(counted, completed);
  if (errorIn(completed) !== undefined) {
    const why = engineDiagnostic("W632", { view: view.name, variables: namesOf(task) }, view.span);
    return { ...completed, facts, warnings: [...warnings, why] };
  }
  if (completed.details.isDone !== true) return { ...completed, facts, warnings };
  const others = narrowed(counted.covered, (id) => !isSafety(id)).map((coverage) => ({
    ...coverage,
    within: coverage.within.filter(({ kind }) => kind !== "VIEW"),
  }));
  return {
    ...counted,
    facts,
    warnings,
    findings: [...counted.findings, ...completed.findings],
    covered: [...completed.covered, ...others],
    details: { ...counted.details, untaken: completed.details.untaken },
  };
}

/** Keeps the errors of a search under the declared VIEW, and claims only what the completed search has shown. */
function withLostStates(task: Task, declared: ExploreResult, { depth, reason }: TooManyStates): ExploreResult {
  const { problem, view } = task;
  const omitted = `VIEW ${view.name} omits ${namesOf(task).join(", ")}, on which an error may depend`;
  const detail = `${omitted}, and a search that includes them ${reason}`;
  const covered = [cover(safetyOf(problem), { extent: "stopped", depth, within: constraintsOf(problem) })];
  if (errorIn(withOmissions(declared, [{ reason: "states", detail }])) !== undefined)
    return { ...declared, covered: [] };
  return withOmissions({ ...declared, covered }, [{ reason: "states", detail, span: view.span, depth }]);
}

const namesOf = ({ problem, added }: Task): readonly string[] => added.map((i) => problem.program.variables[i].name);
