// Applies `--length` to engines that have no bound of their own.
import { isUnlistable } from "../../../semantics/evaluator/index.ts";
import { verdictOf } from "../../../semantics/verdict/conclude.ts";
import { withdrawn } from "../../../semantics/verdict/evidence.ts";
import { isCounterexample } from "../../../semantics/verdict/verdict.ts";
import type { Options } from "../../task/options.ts";
import { boundFor } from "../rank.ts";
import type { Strategy, Task } from "../strategy.ts";
import type { Result } from "../../task/strategy-events.ts";

/** Returns the task with these options changed. */
export function withOptions(task: Task, changes: Options): Task {
  return { ...task, options: { ...task.options, ...changes } };
}

/** Whether a partial result of the explicit search says that it has covered the bound. */
export const isAtBound = ({ covered }: Result): boolean => covered.some(({ extent }) => extent === "bound");

/**
 * Runs an engine so that its result is about behaviours of up to `options.bound` steps.
 *
 * `limited` runs the engine up to the bound. With `looksBeyond`, `unlimited` runs first, since it may find a complete
 * answer. If that finds a violation beyond the bound, the violation goes to `details.beyond`, and `limited` decides the
 * result.
 */
export async function withinBound(task: Task, unlimited: Strategy["run"], limited: Strategy["run"]): Promise<Result> {
  const { bound, looksBeyond = false } = task.options;
  if (bound === undefined) return unlimited(task);
  let atBound: Result | undefined;
  const emit = (partial: Result): void => {
    if (partial.findings.length === 0 && isAtBound(partial)) atBound ??= partial;
    // minimization may yet bring a longer trace within the bound
    if (deferIfBeyondBound(partial, bound) === partial) task.emit(partial);
  };
  // a graph of limited depth can still have a longer lasso
  const withoutLongLasso = (result: Result): Result =>
    verdictOf(result).kind === "violated" ? deferIfBeyondBound(result, bound) : result;
  if (!looksBeyond) return withoutLongLasso(await limited({ ...task, emit }));
  const { minimize = "quick" } = task.options; // a trace beyond the bound is only mentioned
  const found = await unlimited(withOptions({ ...task, emit, reportsBound: true }, { minimize }));
  const deferred = deferIfBeyondBound(found, bound);
  if (deferred === found) return verdictOf(found).kind === "unknown" ? (atBound ?? found) : found;
  task.emit(deferred);
  const run = { ...task.run, reporter: { ...task.run.reporter, note: () => {} } }; // its output was printed already
  const decided = atBound ?? withoutLongLasso(await limited({ ...task, emit, run }));
  return { ...decided, details: { ...decided.details, ...deferred.details } };
}

/** Like `withinBound`, for an engine that cannot stop at a bound. The bounded search stands in for it there. */
export function completeOrBounded(task: Task, unlimited: Strategy["run"]): Promise<Result> {
  return withinBound(withOptions(task, { looksBeyond: true }), unlimited, async (own) =>
    (await import("./bounded.ts")).bounded.run(withOptions(own, { length: own.options.bound })),
  );
}

/** Turns an error that may lie beyond the bound into `unknown`; returns any other result itself. */
function deferIfBeyondBound(result: Result, bound: number): Result {
  const verdict = verdictOf(result);
  if (!isCounterexample(verdict) || boundFor(verdict) <= bound) return result;
  const detail = "the search stopped at an error beyond the bound";
  // a set that cannot be enumerated is a limit of Talus, not an error of the spec
  const isEnumerationLimit = verdict.kind === "evaluation-error" && isUnlistable(verdict.diagnostic);
  return { ...withdrawn(result, detail), details: isEnumerationLimit ? {} : { beyond: verdict } };
}
