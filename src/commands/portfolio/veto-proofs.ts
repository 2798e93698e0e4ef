// A soundness rule: IC3 can find that an error is reachable before any strategy has a trace to it. It says so with
// `Reporter.veto`, and until it withdraws that, no strategy's unbounded success counts.
import { verdictOf } from "../../semantics/verdict/conclude.ts";
import { errorIn, withdrawn, withOmissions } from "../../semantics/verdict/evidence.ts";
import { isAboutBehaviours } from "../../semantics/verdict/obligation.ts";
import type { Reporter } from "../../semantics/verdict/report.ts";
import { isComplete } from "../../semantics/verdict/verdict.ts";
import type { Run } from "../task/run.ts";
import type { Attempt } from "./attempt.ts";
import type { Result } from "../task/strategy-events.ts";

/** Whether a strategy knows that an error is reachable, with or without a trace. */
export const knowsOfError = (attempts: readonly Attempt[]): boolean => attempts.some((a) => a.isErrorReachable);

/** Returns the attempts with every unbounded success turned into `unknown`, if a strategy knows that an error is
 *  reachable. Without the trace it is not known which obligation fails, so the veto covers all of them. */
export const vetoProofs = (attempts: readonly Attempt[]): readonly Attempt[] =>
  knowsOfError(attempts) ? attempts.map((a) => ({ ...a, proved: [], answer: a.answer && vetoed(a.answer) })) : attempts;

/** Extends the veto to searches that follow one another, such as those for a more general proof or for a temporal
 *  property. The returned run records their vetoes, and `veto` applies the latest. */
export function withVeto(run: Run): { readonly run: Run; readonly veto: (result: Result) => Result } {
  let isErrorReachable = false;
  const reporter: Reporter = {
    ...run.reporter,
    veto: (isRaised) => {
      isErrorReachable = isRaised;
      run.reporter.veto(isRaised);
    },
  };
  const veto = (result: Result): Result =>
    isErrorReachable && isComplete(verdictOf(result)) ? vetoed(result) : result;
  return { run: { ...run, reporter }, veto };
}

function vetoed(result: Result): Result {
  const isUnbounded = result.covered.some((one) => one.extent === "all" && one.obligations.some(isAboutBehaviours));
  if (!isUnbounded || errorIn(result) !== undefined) return result;
  const detail = "one strategy found that an error is reachable, but has no trace for it; another found no error";
  return withOmissions({ ...withdrawn(result, detail), details: {} }, [{ reason: "unconfirmed", detail, depth: -1 }]);
}
