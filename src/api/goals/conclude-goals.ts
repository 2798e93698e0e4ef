import type { Checked } from "../../answer/index.ts";
import { isSame, type Obligation } from "../../eval/verdict/obligation.ts";
import { answerOf, type Unconcluded } from "../../portfolio/obligations/answer-of.ts";

/** Concludes an answer again, with new evidence about its witnesses. The other checks keep their results: `keepGoing`
 *  has joined those of several rounds, which the evidence does not show. */
export function concludeGoals(before: Checked, changes: Partial<Unconcluded>): Checked {
  const answer = answerOf({ ...before, ...changes });
  const resultOf = (one: Obligation): Obligation =>
    (one.kind === "possible" ? undefined : before.obligations?.find((own) => isSame(own, one))) ?? one;
  return { ...answer, obligations: answer.obligations?.map(resultOf) };
}
