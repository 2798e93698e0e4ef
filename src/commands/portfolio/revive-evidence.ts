import { reviveTrace } from "../../core/trace/index.ts";
import { modelValue } from "../../core/value/index.ts";
import { mapFindings } from "../../semantics/verdict/evidence.ts";
import type { Verdict } from "../../semantics/verdict/verdict.ts";
import type { Result } from "../task/strategy-events.ts";

/** Rebuilds the values in evidence that another thread has sent as a structured clone. */
export function revived<R extends Result>(answer: R): R {
  const { certificate, induction, beyond, furtherErrors } = answer.details;
  const constants = certificate?.constants.map((c) => ({ ...c, value: modelValue(c.value.name) }));
  const obligations = induction?.obligations.map((o) => ({ ...o, counterexamples: o.counterexamples.map(withValues) }));
  const details = {
    ...answer.details,
    ...(certificate && { certificate: { ...certificate, constants } }),
    ...(beyond && { beyond: withValues(beyond) }),
    ...(furtherErrors && { furtherErrors: furtherErrors.map(withValues) }),
    ...(induction && { induction: { ...induction, obligations } }),
  };
  return { ...mapFindings(answer, withValues), details };
}

const withValues = <V extends Verdict>(one: V): V => ("trace" in one ? { ...one, trace: reviveTrace(one.trace) } : one);
