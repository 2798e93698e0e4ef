import { allUnchecked } from "../eval/verdict/obligation.ts";
import type { ProofResult } from "../engines/prover/prove-options.ts";
import type { Verdict } from "../eval/verdict/verdict.ts";
import type { Result } from "../eval/verdict/result.ts";
import type { Attempt } from "./attempt.ts";
import { strengthOf } from "./rank.ts";
import type { Run } from "./run/options.ts";

/** Returns the attempts with every unbounded success turned into `unknown`, if a strategy knows that an error is
 *  reachable. It does not know which obligation fails until it has the trace, so the veto covers all of them. */
export function vetoProofs<Name extends string>(attempts: readonly Attempt<Name>[]): readonly Attempt<Name>[] {
  if (!attempts.some((attempt) => attempt.isErrorReachable === true)) return attempts;
  return attempts.map((attempt) => ({ ...attempt, proved: [], answer: attempt.answer && vetoed(attempt.answer) }));
}

/** Extends the veto to searches that follow one another, such as those for a more general proof or for a temporal
 *  property. `veto` rejects a success if the last finding reported to the returned run is that an error is reachable. */
export function withVeto(run: Run): { readonly run: Run; readonly veto: (result: ProofResult) => ProofResult } {
  let isErrorReachable = false;
  const step: Run["reporter"]["step"] = (progress) => {
    isErrorReachable = progress.isErrorReachable ?? isErrorReachable;
    run.reporter.step(progress);
  };
  return {
    run: { ...run, reporter: { ...run.reporter, step } },
    veto: (result) => (isErrorReachable && strengthOf(result.verdict) === "complete" ? vetoed(result) : result),
  };
}

const detail = "one strategy found that an error is reachable, but has no trace for it; another found no error";

function vetoed<D>(result: Result<D>): Result<D | Record<string, never>> {
  const { verdict, obligations } = result;
  const isSafe = verdict.kind === "unknown" && verdict.otherwise === "no error";
  if (strengthOf(verdict) !== "complete" && !isSafe) return result;
  const unknown: Verdict = { kind: "unknown", depth: -1, reason: "incomplete", detail };
  return {
    ...result,
    verdict: unknown,
    others: [],
    depth: -1,
    details: {},
    ...(obligations === undefined ? {} : { obligations: allUnchecked(obligations, detail) }),
  };
}
