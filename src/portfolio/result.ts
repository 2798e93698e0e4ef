import type { Checked, Details, Induction } from "../answer/index.ts";
import type { Verdict } from "../eval/verdict/verdict.ts";
import { bareResult, mapVerdicts, type Result } from "../eval/verdict/result.ts";
import { reviveTrace } from "../core/trace/index.ts";
import { modelValue } from "../core/value/index.ts";

/** An answer as plain data, as a job stores it: without the parts that each thread derives from the model. */
export type PlainAnswer = Omit<Checked, "model" | "problem" | "shown">;

/** Returns the plain part of an answer. */
export const withoutModel = ({ model: _model, problem: _problem, shown: _shown, ...rest }: Checked): PlainAnswer =>
  rest;

/** The result of a proof strategy that does not apply, or has found no proof. */
export const noProof: Result = bareResult({
  kind: "unknown",
  depth: 0,
  reason: "incomplete",
  detail: "this strategy found no proof",
});

/** Rebuilds the values in an answer that another thread has sent as a structured clone. */
export function revived<R extends Result<Details>>(answer: R): R {
  const { certificate, induction, beyond } = answer.details;
  return {
    ...mapVerdicts(answer, reviveVerdict),
    details: {
      ...answer.details,
      ...(certificate === undefined
        ? {}
        : {
            certificate: {
              ...certificate,
              constants: certificate.constants.map((c) => ({ ...c, value: modelValue(c.value.name) })),
            },
          }),
      ...(beyond === undefined ? {} : { beyond: { ...beyond, trace: reviveTrace(beyond.trace) } }),
      ...(induction === undefined ? {} : { induction: reviveInduction(induction) }),
    },
  };
}

function reviveInduction(induction: Induction): Induction {
  const obligations = induction.obligations.map((o) => ({
    ...o,
    counterexamples: o.counterexamples.map(reviveVerdict),
  }));
  return { ...induction, obligations };
}

function reviveVerdict(verdict: Verdict): Verdict {
  return "trace" in verdict ? { ...verdict, trace: reviveTrace(verdict.trace) } : verdict;
}
