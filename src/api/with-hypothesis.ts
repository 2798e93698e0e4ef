import type { Induction } from "../answer/index.ts";
import type { Obligation } from "../certificate/induction/obligation.ts";
import { isCounterexample } from "../eval/verdict/verdict.ts";

/** Records in each counterexample to induction that its first state is only assumed to satisfy the candidate. With this
 *  `hypothesis`, no output format presents the trace as a behaviour from Init. */
export function withHypothesis(
  obligations: readonly Obligation[],
  { parts, safety }: Pick<Induction, "parts" | "safety">,
): readonly Obligation[] {
  return obligations.map((obligation) => {
    if (obligation.kind === "initiation" || obligation.counterexamples.length === 0) return obligation;
    const hypothesis = { candidate: parts, safety: safety.map(({ name }) => name), conjunct: obligation.conjunct.name };
    const counterexamples = obligation.counterexamples.map((verdict) =>
      isCounterexample(verdict) ? { ...verdict, trace: { ...verdict.trace, hypothesis } } : verdict,
    );
    return { ...obligation, counterexamples };
  });
}
