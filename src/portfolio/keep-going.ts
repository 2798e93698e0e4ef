// `--keep-going`: a strategy reports the error of a check as a partial result, a *failure*, and goes on with the open
// checks. Its other results are about those alone. `withFailures` joins both, before the answer is concluded.
import { checksOf, withoutNamed } from "../core/ir/checks-of.ts";
import { writesRegister } from "../core/ir/effects.ts";
import type { Problem } from "../core/ir/ir.ts";
import { unknownIn, verdictOf } from "../eval/verdict/conclude.ts";
import { narrowed, strongest } from "../eval/verdict/coverage.ts";
import { endsRun } from "../eval/verdict/ends-run.ts";
import { withOmissions } from "../eval/verdict/evidence.ts";
import { type Omission, undecidedChecks } from "../eval/verdict/omission.ts";
import { neverDone } from "../eval/verdict/report.ts";
import { failedCheck, isCounterexample } from "../eval/verdict/verdict.ts";
import { type Model, pose } from "../frontend/model/index.ts";
import { readsDeadlockFlag } from "../search/hidden-input.ts";
import { listObligations, requestedChecks } from "./obligations/list-obligations.ts";
import type { Options } from "./options.ts";
import { boundFor } from "./rank.ts";
import { poseFor, rejection, type Result, type Strategy, type Task } from "./strategy.ts";

/** Runs a strategy, with the option `keepGoing` until no check is open. Unless its engine can drop a failed check, it
 *  starts again on a model without it, so that no proof assumes a violated invariant. It also starts again without a
 *  check whose evaluation meets a limit, which another engine may still decide. */
export async function runOnOpenChecks(strategy: Strategy, task: Task): Promise<Result> {
  const { options, run } = task;
  if (options.keepGoing !== true) return strategy.run(task);
  const failed = new Set(options.failed);
  const skipped: Omission[] = [];
  const ofOpenChecks = (result: Result): Result => {
    const covered = narrowed(result.covered, ({ kind, name }) => kind === "assumption" || !failed.has(name));
    return withOmissions({ ...result, covered }, skipped);
  };
  for (;;) {
    const dropped = [...failed, ...skipped.flatMap(({ checks = [] }) => checks)];
    const model = dropped.length === 0 ? task.model : withoutFailed(task.model, task.problem, dropped);
    const posed = dropped.length === 0 ? task.posed : poseFor(strategy, model, options);
    const { problem } = posed;
    if (problem === null) return rejection(posed.diagnostics);
    const mayDrop = (name: string, { covered }: Result): boolean =>
      isUnnoticed(problem, name) && hasOpenCheck(task, [...failed, name], covered);
    const goesOn = (result: Result): boolean => {
      const name = failureOf(result, options);
      if (name === null || !mayDrop(name, result)) return false;
      task.emit({ ...ofOpenChecks(result), details: { ...result.details, hasKeptGoing: true } });
      failed.add(name);
      return true;
    };
    const result = await strategy.run({
      ...{ ...task, model, posed, problem },
      // a finished depth would stand for the skipped checks too
      run: skipped.length === 0 ? run : { ...run, reporter: neverDone(run.reporter) },
      emit: (partial) => (goesOn(partial) ? undefined : task.emit(ofOpenChecks(partial))),
      // a search evaluates the checks of a violating state twice
      goesOn: problem.checks.some(({ expr }) => writesRegister(problem.program, expr)) ? undefined : goesOn,
    });
    const [limit, hasBudget] = [unknownIn(result), run.budget.spent() === null];
    if (hasBudget && limit?.check !== undefined && mayDrop(limit.check, result))
      skipped.push(undecidedChecks([limit.check], limit));
    else if (!hasBudget || !goesOn(result)) {
      const details = { ...result.details, ...(skipped.length > 0 && { isShortest: false }) };
      return ofOpenChecks({ ...result, details });
    }
  }
}

/** Returns the check that this result has an error of, if that error would be the verdict of a run. */
function failureOf(result: Result, { bound = Infinity, besideOthers }: Options): string | null {
  const error = verdictOf(result);
  const isFinal = endsRun(error, besideOthers !== true || result.engine === "bmc");
  return isCounterexample(error) && isFinal && boundFor(error) <= bound ? failedCheck(error) : null;
}

/** The precondition for dropping a check: the spec cannot notice that, by a register or by `TLCGet("config")`. */
function isUnnoticed(problem: Problem, name: string): boolean {
  if (name === "no deadlock") return !readsDeadlockFlag(problem);
  const parts = [...checksOf(problem, "required"), ...problem.liveness].filter((check) => check.name === name);
  return parts.length > 0 && !parts.some(({ expr }) => writesRegister(problem.program, expr));
}

const hasOpenCheck = ({ model, problem }: Task, failed: readonly string[], covered: Result["covered"]): boolean =>
  listObligations("check", model, problem).some(
    (one) => one.kind !== "assumption" && !failed.includes(one.name) && strongest(covered, one)?.extent !== "all",
  );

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
