import { sampleOf } from "../cross-check/index.ts";
import type { InductReport } from "../induction/check-inductive.ts";
import type { Certificate } from "../invariant/certificate-module.ts";
import type { RecheckLimits } from "./recheck-limits.ts";
import type { Reporter } from "../../eval/verdict/report.ts";
import type { Problem } from "../../core/ir/ir.ts";
import { type Model, writtenExpressions } from "../../frontend/model/index.ts";
import { certificateText } from "./certificate-text.ts";

/** Checks a certificate from its text, as a spec beside that of the model; see `recheckCertificate`. `constants` replace
 *  those of the configuration. */
export async function recheckInModel(
  certificate: Certificate,
  problem: Problem,
  model: Model,
  limits: RecheckLimits & { readonly workers?: number },
  reporter: Reporter,
  constants: readonly string[] = [],
): Promise<InductReport> {
  const { recheckCertificate } = await import("./recheck-certificate.ts"); // with the parser
  const { nameOf } = writtenExpressions(model);
  const named = { ...problem, checks: problem.checks.map((c) => ({ ...c, name: nameOf(c.name) })) };
  const text = certificateText(certificate, problem, model);
  const request = { ...text.request, constants };
  const sample = limits.crossCheck === false ? undefined : sampleOf(problem);
  return recheckCertificate({ ...text, request }, named, model.host, { ...limits, sample }, reporter);
}
