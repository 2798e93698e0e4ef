import { headline } from "../../answer/headline.ts";
import { leftToOthers, type Obligation } from "../../certificate/induction/obligation.ts";
import type { PlainAnswer } from "../../portfolio/result.ts";

/** Summarizes a job's answer in one sentence. */
export function sentenceOf({ verdict, details: { induction } }: PlainAnswer): string {
  if (induction === undefined) return headline(verdict);
  const attempted = induction.obligations.filter(({ reason }) => reason !== leftToOthers);
  const count = (answer: Obligation["answer"]): number => attempted.filter((o) => o.answer === answer).length;
  const [fails, open] = [count("fails"), count("unknown")];
  const failing = fails === 0 ? "" : `, ${fails} ${fails === 1 ? "fails" : "fail"}`;
  return `${count("holds")} of ${attempted.length} obligations hold${failing}${open === 0 ? "" : `, ${open} undecided`}.`;
}
