import type { Checked, Details, Induction } from "../answer/index.ts";
import type { Verdict } from "../eval/verdict/verdict.ts";
import { type Evidence, mapFindings } from "../eval/verdict/evidence.ts";
import { reviveTrace } from "../core/trace/index.ts";
import { modelValue } from "../core/value/index.ts";
import { distinctIds } from "../eval/verdict/obligation.ts";

/** Returns the evidence of an answer as plain data: without the verdict, and without the parts that each thread derives
 *  from the model. */
export function plainEvidence(answer: Checked): Evidence<Details> {
  const { covered, findings, omissions, refuted, obligations, depth, engine, solver, warnings, stats, details } =
    answer;
  const asked = obligations && distinctIds(obligations);
  return { covered, findings, omissions, refuted, asked, depth, engine, solver, warnings, stats, details };
}

/** Rebuilds the values in evidence that another thread has sent as a structured clone. */
export function revived<R extends Evidence<Details>>(answer: R): R {
  const { certificate, induction, beyond } = answer.details;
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
