// `--keep-going`: a strategy reports the error of a check as a partial result, a *check error*, and goes on with the open
// checks. Its other results are about those alone. `withCheckErrors` joins both, before the answer is concluded.
import type { Span } from "../../base/span.ts";
import { checksOf, withoutChecks } from "../../core/ir/checks-of.ts";
import { writesRegister } from "../../core/ir/effects.ts";
import type { Expr, NamedExpr, Problem } from "../../core/ir/ir.ts";
import { evaluatedParts, reachable } from "../../core/ir/reachable.ts";
import { unknownIn, verdictOf } from "../../semantics/verdict/conclude.ts";
import { type Coverage, finishedChecks, narrowed, strongest } from "../../semantics/verdict/coverage.ts";
import { endsRun } from "../../semantics/verdict/ends-run.ts";
import { withOmissions } from "../../semantics/verdict/evidence.ts";
import type { ObligationId } from "../../semantics/verdict/obligation.ts";
import { type Omission, undecidedChecks } from "../../semantics/verdict/omission.ts";
import { neverDone } from "../../semantics/verdict/report.ts";
import { failedCheck, isCounterexample } from "../../semantics/verdict/verdict.ts";
import { readsCounterexample } from "../../engines/shared/states/after-search.ts";
import { searchedExpressions } from "../../engines/shared/states/aspect.ts";
import { hiddenInput, readsDeadlockFlag } from "../../engines/shared/states/hidden-input.ts";
import { listObligations, requestedChecks, withoutFailed } from "../task/list-obligations.ts";
import type { Options } from "../task/options.ts";
import { boundFor, traceLength } from "./rank.ts";
import { poseFor, rejection, type Strategy, type Task } from "./strategy.ts";
import type { Result } from "../task/strategy-events.ts";

/** Runs a strategy, with the option `keepGoing` until no check is open. Unless its engine can drop a failed check, it
 *  starts again on a model without it, so that no proof assumes a violated invariant. It also starts again without a
 *  check whose evaluation meets a limit, which another engine may still decide. */
export async function runOnOpenChecks(strategy: Strategy, task: Task): Promise<Result> {
  const { options, run } = task;
  if (options.keepGoing !== true) return strategy.run(task);
  const failed = new Set(options.failed);
  const skipped: Omission[] = [];
  /** The finished coverage of the rounds that a limit has ended. */
  const earlier: Coverage[] = [];
  const ofOpenChecks = (result: Result): Result => {
    const isOpen = ({ kind, name }: ObligationId): boolean => kind === "assumption" || !failed.has(name);
    return withOmissions({ ...result, covered: narrowed([...result.covered, ...earlier], isOpen) }, skipped);
  };
  // `prove --inv` leaves out the temporal properties of the configuration
  const posedNames = propertiesOf(task.problem).map(({ name }) => name);
  const unposed = requestedChecks(task.model).properties.filter((name) => !posedNames.includes(name));
  for (;;) {
    const dropped = [...failed, ...skipped.flatMap(({ checks = [] }) => checks)];
    const model = dropped.length === 0 ? task.model : withoutFailed(task.model, [...dropped, ...unposed]);
    const posed = dropped.length === 0 ? task.posed : poseFor(strategy, model, options);
    const { problem } = posed;
    if (problem === null) return rejection(posed.diagnostics);
    const mayDrop = (name: string, { covered }: Result): boolean =>
      isUnnoticed(problem, name) && hasOpenCheck(task, [...failed, name], covered);
    const goesOn = (result: Result): boolean => {
      const name = failedCheckOf(result, options);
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
      goesOn: hasEffects(problem) ? undefined : goesOn,
    });
    const limit = unknownIn(result);
    const blamed = limit?.reason === "incomplete" && limit.span !== undefined ? checkAt(problem, limit.span) : null;
    const hasBudget = run.budget.spent() === null;
    if (hasBudget && limit !== undefined && blamed !== null && mayDrop(blamed, result)) {
      skipped.push(undecidedChecks([blamed], limit));
      earlier.push(...finishedChecks(result.covered));
    } else if (!hasBudget || !goesOn(result)) {
      const details = { ...result.details, ...(skipped.length > 0 && { isShortest: false }) };
      return ofOpenChecks({ ...result, details });
    }
  }
}

/** Whether an engine must start again to drop a check. Its result would stay a sample after it has dropped one with a
 *  hidden input, and it evaluates the checks of a violating state twice. */
const hasEffects = (problem: Problem): boolean =>
  hiddenInput(problem) !== null || problem.checks.some(({ expr }) => writesRegister(problem.program, expr));

/** Returns the first check that evaluates the expression at this location; null if Init or Next does too. */
function checkAt(problem: Problem, { file, start }: Span): string | null {
  const isHere = ({ span }: { readonly span: Span }): boolean => span.file === file && span.start === start;
  const evaluates = (e: Expr): boolean =>
    [...reachable(e, (part) => evaluatedParts(part, problem.program))].some(isHere);
  if (searchedExpressions(withoutChecks(problem, "required")).some(evaluates)) return null;
  return propertiesOf(problem).find((check) => isHere(check) || evaluates(check.expr))?.name ?? null;
}

const propertiesOf = (problem: Problem): NamedExpr[] => [...checksOf(problem, "required"), ...problem.liveness];

/** Returns the check that this result has an error of, if that error would be the verdict of a run. */
function failedCheckOf(result: Result, { bound = Infinity, besideOthers }: Options): string | null {
  const error = verdictOf(result);
  if (!isCounterexample(error) || !endsRun(error, besideOthers !== true || result.engine === "bmc")) return null;
  // unlike an error of Next, that of a check needs no further step
  return ("diagnostic" in error ? traceLength(error) : boundFor(error)) <= bound ? failedCheck(error) : null;
}

/** The precondition for dropping a check: no register, `TLCGet("config")` or CounterExample shows that to the spec. */
function isUnnoticed(problem: Problem, name: string): boolean {
  if (readsCounterexample(problem)) return false;
  if (name === "no deadlock") return !readsDeadlockFlag(problem);
  const parts = propertiesOf(problem).filter((check) => check.name === name);
  return parts.length > 0 && !parts.some(({ expr }) => writesRegister(problem.program, expr));
}

const hasOpenCheck = ({ model, problem }: Task, failed: readonly string[], covered: Result["covered"]): boolean =>
  listObligations("check", model, problem).some(
    (one) => one.kind !== "assumption" && !failed.includes(one.name) && strongest(covered, one)?.extent !== "all",
  );
