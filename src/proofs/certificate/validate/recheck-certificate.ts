import { tuning } from "../../../runtime/index.ts";
import { noSpan } from "../../../base/span.ts";
import { type Sample, sampleFor } from "../../../engines/shared/cross-check/index.ts";
import { type InductReport, checkInductive } from "../../induction/check-inductive.ts";
import type { RecheckOptions } from "./recheck-options.ts";
import type { Reporter } from "../../../semantics/verdict/report.ts";
import { checksOf } from "../../../core/ir/checks-of.ts";
import type { Expr, NamedExpr } from "../../../core/ir/ir.ts";
import type { FileHost } from "../../../frontend/module/loaded.ts";
import { SolverUnavailable } from "../../../solver/index.ts";
import type { CertificateText } from "./certificate-text.ts";
import { readCertificate } from "./read-certificate.ts";

/** Checks a certificate from its text: module and configuration are read and lowered as any spec is, and the invariant
 *  is checked to be inductive and to imply all that the problem asks for; a proof of each refutation is checked. The check
 *  uses nothing of the transition system, IC3 or symmetry. */
export async function recheckCertificate(
  text: CertificateText,
  host: FileHost,
  options: RecheckOptions & { readonly sample?: Sample | undefined },
  reporter: Reporter,
): Promise<InductReport> {
  const read = readCertificate(text, host);
  if (read.kind === "rejected") {
    const expr: Expr = { kind: "literal", value: true, span: noSpan };
    return unchecked({ name: text.certificate.invariant, expr, span: noSpan }, read.reason);
  }
  const { candidate, again, constantInit } = read;
  const safety = checksOf(again, "required", "state").filter((p) => p.name !== candidate.name);
  return checkInductive(
    again,
    {
      candidate,
      ...(constantInit === null ? {} : { constantInit }),
      safety: options.isLemma === true ? [] : safety,
      size: tuning.integerProofs.size,
      complete: options.isLemma !== true,
      perAction: true,
      length: text.certificate.length,
      maxErrors: 1,
      view: null,
      solver: "auto",
      encoding: "auto",
      unfolds: true,
      isProving: true,
      ...options,
      sample: options.sample && sampleFor(again, options.sample),
    },
    reporter,
  ).catch((error: unknown) => {
    // integers need Z3, which some pages cannot run
    if (error instanceof SolverUnavailable) return unchecked(candidate, error.message);
    throw error;
  });
}

/** Builds the report of a certificate that is neither validated nor refuted. */
function unchecked(conjunct: NamedExpr, reason: string): InductReport {
  const question = { kind: "initiation", conjunct, action: null, steps: 0 } as const;
  return {
    obligations: [{ ...question, answer: "unknown", seconds: 0, counterexamples: [], reason }],
    proved: false,
    hasInitialState: true,
    impossible: [],
    solver: "none",
    stats: { solverSeconds: 0, terms: 0 },
  };
}
