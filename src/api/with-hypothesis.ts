import type { Induction } from "../answer/index.ts";
import type { Obligation } from "../certificate/induction/obligation.ts";
import { isCounterexample } from "../eval/verdict/verdict.ts";

/** Marks the traces that start in a state of the candidate, so that no format presents them as behaviours from Init. */
export function withHypothesis(
  obligations: readonly Obligation[],
  { parts, safety }: Pick<Induction, "parts" | "safety">,
): readonly Obligation[] {
  return obligations.map((o) => {
    if (o.kind === "initiation" || o.counterexamples.length === 0) return o;
    const hypothesis = { candidate: parts, safety: safety.map(({ name }) => name), conjunct: o.conjunct.name };
    const counterexamples = o.counterexamples.map((verdict) =>
      isCounterexample(verdict) ? { ...verdict, trace: { ...verdict.trace, hypothesis } } : verdict,
    );
    return { ...o, counterexamples };
  });
}
