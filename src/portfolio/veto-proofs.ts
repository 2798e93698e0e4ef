import { allUnchecked } from "../eval/verdict/obligation.ts";
import type { Verdict } from "../eval/verdict/verdict.ts";
import type { Details } from "../answer/index.ts";
import type { Result } from "../eval/verdict/result.ts";
import type { Attempt } from "./attempt.ts";
import { strengthOf } from "./rank.ts";

/** Returns the attempts with every unbounded success turned into `unknown`, if a strategy knows that an error is
 *  reachable. It does not know which obligation fails until it has the trace, so the veto covers all of them. */
export function vetoProofs<Name extends string>(attempts: readonly Attempt<Name>[]): readonly Attempt<Name>[] {
  if (!attempts.some((attempt) => attempt.isErrorReachable === true)) return attempts;
  return attempts.map((attempt) => ({ ...attempt, proved: [], answer: attempt.answer && vetoed(attempt.answer) }));
}

const detail = "one strategy found that an error is reachable, but has no trace for it; another found no error";

function vetoed(result: Result<Details>): Result<Details> {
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
