// `--keep-going`: a strategy reports the error of a check as a partial result, a *failure*, and goes on with the open
// checks. Its other results are about those alone. `withFailures` joins both, before the answer is concluded.
import { checksOf, withoutNamed } from "../core/ir/checks-of.ts";
import { writesRegister } from "../core/ir/effects.ts";
import type { Problem } from "../core/ir/ir.ts";
import { verdictOf } from "../eval/verdict/conclude.ts";
import { narrowed, strongest } from "../eval/verdict/coverage.ts";
import { endsRun } from "../eval/verdict/ends-run.ts";
import { failedCheck, isCounterexample } from "../eval/verdict/verdict.ts";
import { type Model, pose } from "../frontend/model/index.ts";
import { readsDeadlockFlag } from "../search/hidden-input.ts";
import { listObligations, requestedChecks } from "./obligations/list-obligations.ts";
import { boundFor } from "./rank.ts";
import { poseFor, rejection, type Result, type Strategy, type Task } from "./strategy.ts";

/** Runs a strategy, with the option `keepGoing` until no check is open. Unless its engine can drop a failed check, it
 *  starts again on a model without it, so that no proof assumes a violated invariant. */
export async function runOnOpenChecks(strategy: Strategy, task: Task): Promise<Result> {
  const { options, run } = task;
  if (options.keepGoing !== true) return strategy.run(task);
  const failed = new Set(options.failed);
  for (;;) {
    const model = failed.size === 0 ? task.model : withoutFailed(task.model, task.problem, [...failed]);
    const posed = failed.size === 0 ? task.posed : poseFor(strategy, model, options);
    const { problem } = posed;
    if (problem === null) return rejection(posed.diagnostics);
    const open: Task = { ...task, model, posed, problem };
    const ofOpenChecks = (result: Result): Result => ({
      ...result,
      covered: narrowed(result.covered, ({ kind, name }) => kind === "assumption" || !failed.has(name)),
    });
    const goesOn = (result: Result): boolean => {
      const name = droppableCheck(result, open, failed);
      if (name === null) return false;
      task.emit({ ...ofOpenChecks(result), details: { ...result.details, hasKeptGoing: true } });
      failed.add(name);
      return true;
    };
    const emit = (partial: Result): void => (goesOn(partial) ? undefined : task.emit(ofOpenChecks(partial)));
    // a search evaluates the checks of a violating state twice
    const mayDrop = !problem.checks.some(({ expr }) => writesRegister(problem.program, expr));
    const result = await strategy.run({ ...open, emit, goesOn: mayDrop ? goesOn : undefined });
    if (run.budget.spent() !== null || !goesOn(result)) return ofOpenChecks(result);
  }
}

/**
 * Returns the check that this result has an error of, if the run can go on without it. Preconditions for that: the error
 * would be the verdict, another check is open, and the spec cannot notice, by a register or by `TLCGet("config")`, that
 * the check is gone.
 */
function droppableCheck(result: Result, { model, problem, options }: Task, failed: ReadonlySet<string>): string | null {
  const error = verdictOf(result);
  if (!isCounterexample(error) || boundFor(error) > (options.bound ?? Infinity)) return null;
  const name = failedCheck(error);
  if (name === null || !endsRun(error, options.besideOthers !== true || result.engine === "bmc")) return null;
  const parts = [...checksOf(problem, "required"), ...problem.liveness].filter((check) => check.name === name);
  const isUnnoticed =
    error.kind === "deadlock"
      ? !readsDeadlockFlag(problem)
      : parts.length > 0 && !parts.some(({ expr }) => writesRegister(problem.program, expr));
  const hasOpenCheck = listObligations("check", model, problem).some((one) => {
    if (one.kind === "assumption" || one.name === name || failed.has(one.name)) return false;
    return strongest(result.covered, one)?.extent !== "all";
  });
  return isUnnoticed && hasOpenCheck ? name : null;
}

/** Returns a model with the same behaviours as `problem`, and with its checks but for the failed ones. */
export function withoutFailed(model: Model, problem: Problem, failed: readonly string[]): Model {
  const open = withoutNamed(problem, failed);
  const isOpen = (name: string): boolean =>
    [...checksOf(open, "required"), ...open.liveness].some((check) => check.name === name);
  const { invariants, properties } = requestedChecks(model);
  const request = {
    ...model.request,
    invariants: invariants.filter(isOpen),
    properties: properties.filter(isOpen),
    deadlock: open.checkDeadlock,
    // if the configuration names no behaviour spec, the temporal properties decide between Spec and Next
    ...(choosesSpec(model) && { prefersSpec: true }),
  };
  return { ...model, request, ...(model.problem !== undefined && { problem: open }) };
}

const choosesSpec = (model: Model): boolean =>
  pose(model, { traceInvariants: true }).diagnostics.some(({ code }) => code === "N303");
