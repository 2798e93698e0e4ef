import type { Answer, CommandName } from "../answer/index.ts";
import { isComplete, isError, unknownVerdict } from "../../semantics/verdict/verdict.ts";
import { answerOf } from "../runner/answer/answer-of.ts";

const searches: readonly CommandName[] = ["check", "prove", "explore", "simulate", "dfs", "explain", "merge"];

/** Returns the answer of a search that the user has cancelled. An error or a complete answer stands. Any other becomes
 *  `unknown` and keeps its coverage, since the search might still have found an error. */
export function asInterrupted(answer: Answer): Answer {
  if (answer.kind !== "checked" || !searches.includes(answer.command)) return answer;
  const { verdict, findings } = answer;
  if (isComplete(verdict) || isError(verdict)) return answer;
  if (verdict.kind === "unknown" && verdict.reason === "interrupted") return answer;
  return answerOf({ ...answer, findings: [unknownVerdict("", -1, "interrupted"), ...findings] });
}
