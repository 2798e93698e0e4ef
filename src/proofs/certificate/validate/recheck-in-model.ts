import { seededSampleOf } from "../../../engines/shared/cross-check/index.ts";
import type { InductReport } from "../../induction/check-inductive.ts";
import type { Certificate } from "../invariant/certificate-module.ts";
import type { RecheckOptions } from "./recheck-options.ts";
import type { Reporter } from "../../../semantics/verdict/report.ts";
import type { Problem } from "../../../core/ir/ir.ts";
import type { Model } from "../../../frontend/model/index.ts";
import { certificateText } from "./certificate-text.ts";

/** Validates a certificate of a model by parsing its text as a spec in the model's directory; see
 *  `recheckCertificate`. */
export async function recheckInModel(
  certificate: Certificate,
  problem: Problem,
  model: Model,
  options: RecheckOptions,
  reporter: Reporter,
): Promise<InductReport> {
  const { recheckCertificate } = await import("./recheck-certificate.ts"); // loads the parser
  const text = certificateText(certificate, problem, model);
  const sample = options.crossCheck === false ? undefined : await seededSampleOf(problem, options.budget);
  return recheckCertificate(text, model.host, { ...options, sample }, reporter);
}
