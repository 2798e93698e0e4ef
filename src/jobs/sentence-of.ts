import type { Details } from "../answer/index.ts";
import { headline } from "../answer/headline.ts";
import { leftToOthers, type Obligation } from "../certificate/induction/obligation.ts";
import { verdictOf } from "../eval/verdict/conclude.ts";
import type { Evidence } from "../eval/verdict/evidence.ts";

/** Summarizes a job's answer in one sentence. For an induction, it counts only the obligations of this job:
 *  `5 of 8 obligations hold, 1 fails, 2 undecided.` */
export function sentenceOf(answer: Evidence<Details>): string {
  const { induction } = answer.details;
  if (induction === undefined) return headline(verdictOf(answer));
  const attempted = induction.obligations.filter(({ reason }) => reason !== leftToOthers);
  const count = (answer: Obligation["answer"]): number =>
    attempted.filter((obligation) => obligation.answer === answer).length;
  const failed = count("fails");
  const undecided = count("unknown");
  const clauses = [`${count("holds")} of ${attempted.length} obligations hold`];
  if (failed > 0) clauses.push(`${failed} ${failed === 1 ? "fails" : "fail"}`);
  if (undecided > 0) clauses.push(`${undecided} undecided`);
  return `${clauses.join(", ")}.`;
}
