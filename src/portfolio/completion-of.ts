import type { Checked, Completion } from "../answer/index.ts";
import { tuning } from "../runtime/index.ts";
import type { Attempt } from "./attempt.ts";
import { strengthOf } from "./rank.ts";
import { coversStates, isProver } from "./traits.ts";

/** Returns the command that is most likely to complete an answer; undefined if it is complete or a counterexample. An
 *  explicit search whose levels grow undiminished may be infinite, so a proof is the better bet then. */
export function completionOf(
  { verdict }: Checked,
  attempts: readonly Attempt[],
  workers: number,
): Completion | undefined {
  if (verdict.kind === "error" || !["bounded", "unknown"].includes(strengthOf(verdict))) return undefined;
  const forecast = attempts.find((a) => coversStates(a) && a.answer?.details.search?.whole !== true)?.forecast;
  const spent = attempts.find(coversStates)?.spent ?? 0;
  if (forecast != null && forecast.trend !== "growing" && forecast.seconds <= tuning.check.worthAdvising) {
    const seconds = (forecast.seconds + spent) / Math.min(workers, forecast.threads);
    return { command: "explore", forecast: { states: forecast.states, seconds } };
  }
  return { command: attempts.some((a) => isProver(a) && a.isRunning) ? "prove" : "check" };
}
