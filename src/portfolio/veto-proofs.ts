// IC3 can find that an error is reachable before any strategy has a trace to it. From then on, no other strategy's
// claim that there is no error may be reported: it is vetoed.
import type { ProofResult } from "../proof/task.ts";
import { isAboutBehaviours } from "../eval/verdict/obligation.ts";
import { errorIn, type Evidence, withdrawn, withOmissions } from "../eval/verdict/evidence.ts";
import type { Attempt } from "./attempt.ts";
import { strengthOf } from "./rank.ts";
import type { Run } from "./run/options.ts";
import { verdictOf } from "../eval/verdict/conclude.ts";

/**
 * Returns the attempts with every unbounded success turned into `unknown`, if a strategy knows that an error is
 * reachable. Without the trace it is not known which obligation fails, so the veto covers all of them.
 */
export function vetoProofs<Name extends string>(attempts: readonly Attempt<Name>[]): readonly Attempt<Name>[] {
  if (!attempts.some((attempt) => attempt.isErrorReachable === true)) return attempts;
  return attempts.map((attempt) => ({ ...attempt, proved: [], answer: attempt.answer && vetoed(attempt.answer) }));
}

/**
 * Extends the veto to searches that follow one another, such as those for a more general proof or for a temporal
 * property. The returned run watches their progress reports. `veto` turns a success into `unknown` if the latest report
 * on the matter says that an error is reachable.
 */
export function withVeto(run: Run): { readonly run: Run; readonly veto: (result: ProofResult) => ProofResult } {
  let isErrorReachable = false;
  const step: Run["reporter"]["step"] = (progress) => {
    isErrorReachable = progress.isErrorReachable ?? isErrorReachable;
    run.reporter.step(progress);
  };
  return {
    run: { ...run, reporter: { ...run.reporter, step } },
    veto: (result) => (isErrorReachable && strengthOf(verdictOf(result)) === "complete" ? vetoed(result) : result),
  };
}

const vetoReason = "one strategy found that an error is reachable, but has no trace for it; another found no error";

function vetoed<D>(result: Evidence<D>): Evidence<D | Record<string, never>> {
  const isUnbounded = result.covered.some(
    ({ extent, obligations }) => extent === "all" && obligations.some(isAboutBehaviours),
  );
  if (!isUnbounded || errorIn(result) !== undefined) return result;
  const omission = { reason: "unconfirmed", detail: vetoReason, depth: -1 } as const;
  return withOmissions({ ...withdrawn(result, vetoReason), details: {} }, [omission]);
}
