import type { Details, Induction } from "../answer/index.ts";
import type { Verdict } from "../eval/verdict/verdict.ts";
import { type Evidence, mapFindings } from "../eval/verdict/evidence.ts";
import { reviveTrace } from "../core/trace/index.ts";
import { modelValue } from "../core/value/index.ts";

/** Rebuilds the values in evidence that another thread has sent as a structured clone. */
export function revived<R extends Evidence<Details>>(answer: R): R {
  const { certificate, induction, beyond, furtherErrors } = answer.details;
  return {
    ...mapFindings(answer, reviveVerdict),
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
      ...(furtherErrors && { furtherErrors: furtherErrors.map((one) => ({ ...one, trace: reviveTrace(one.trace) })) }),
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
