import type { Checked, Induction } from "../answer/index.ts";
import type { ProveReport } from "../engines/prover/prove-options.ts";
import type { Verdict } from "../eval/verdict/verdict.ts";
import { reviveTrace } from "../core/trace/index.ts";
import { modelValue } from "../core/value/index.ts";

/** The result of a strategy or a job as plain data: an answer without the parts that each thread derives from the model. */
export type Result = Omit<Checked, "model" | "problem" | "shown">;

/** Returns the plain part of an answer. */
export const resultOf = ({ model: _model, problem: _problem, shown: _shown, ...rest }: Checked): Result => rest;

/** Returns a result that has nothing but this verdict. */
export function bareResult(verdict: Verdict): Result {
  const stats = { solverSeconds: 0, terms: 0 };
  const rest = { warnings: [], others: [], depth: 0, engine: null, solver: null, details: {} };
  return { kind: "checked", command: "check", verdict, stats, ...rest };
}

/** Returns the result for a proof engine's report; null stands for no proof. */
export function resultOfProof(report: ProveReport | null): Result {
  if (report === null)
    return bareResult({ kind: "unknown", depth: 0, reason: "incomplete", detail: "this strategy found no proof" });
  const { verdicts, certificate, untaken, ...rest } = report;
  const details = { untaken, ...(certificate === null ? {} : { certificate: { ...certificate, config: "" } }) };
  return { kind: "checked", command: "prove", verdict: verdicts[0], others: verdicts.slice(1), ...rest, details };
}

/** The inverse of `resultOfProof`. */
export function proofOfResult({
  verdict,
  others,
  details,
  warnings,
  stats,
  depth,
  engine,
  solver,
}: Result): ProveReport {
  const { certificate = null, untaken } = details;
  const named = { engine: engine ?? "ic3", solver: solver ?? "talus-sat" };
  const counts = { solverSeconds: 0, terms: 0, ...stats };
  return { verdicts: [verdict, ...others], warnings, stats: counts, depth, ...named, certificate, untaken };
}

/** The answer with values of this thread, from a copy that has come from another one. */
export function revived(answer: Result): Result {
  const { certificate, induction, beyond } = answer.details;
  return {
    ...answer,
    verdict: withTrace(answer.verdict),
    others: answer.others.map(withTrace),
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
      ...(induction === undefined ? {} : { induction: withTraces(induction) }),
    },
  };
}

function withTraces(induction: Induction): Induction {
  const obligations = induction.obligations.map((o) => ({ ...o, counterexamples: o.counterexamples.map(withTrace) }));
  return { ...induction, obligations };
}

function withTrace(verdict: Verdict): Verdict {
  return "trace" in verdict ? { ...verdict, trace: reviveTrace(verdict.trace) } : verdict;
}
