import { tuning } from "../../runtime/index.ts";
import { type Diagnostic, hasErrors } from "../../core/diagnostic/index.ts";
import { InternalError, invariant } from "../../base/invariant.ts";
import { directoryOf, inDirectory } from "../../base/path.ts";
import { type Sample, sampleFor } from "../cross-check/index.ts";
import { type InductReport, checkInductive } from "../induction/check-inductive.ts";
import type { RecheckLimits } from "./recheck-limits.ts";
import type { Reporter } from "../../eval/verdict/report.ts";
import { checksOf } from "../../core/ir/checks-of.ts";
import type { NamedExpr, Problem } from "../../core/ir/ir.ts";
import type { FileHost } from "../../frontend/module/loaded.ts";
import { type Model, pose } from "../../frontend/model/index.ts";
import { readModel } from "../../frontend/model/read-model.ts";
import { memoryHost } from "../../frontend/model/memory-host.ts";
import { SolverUnavailable } from "../../solver/index.ts";
import type { CertificateText } from "./certificate-text.ts";

/** Checks a certificate from its text: module and configuration are read and lowered as any spec is, and the invariant
 *  is checked to be inductive and to imply all that `problem` asks for; a proof of each refutation is checked. The check
 *  uses nothing of the transition system, IC3 or symmetry. */
export async function recheckCertificate(
  text: CertificateText,
  problem: Problem,
  host: FileHost,
  limits: RecheckLimits & { readonly workers?: number; readonly sample?: Sample | undefined },
  reporter: Reporter,
): Promise<InductReport> {
  const { candidate, again, constantInit } = readCertificate(text, host);
  const names = (list: readonly NamedExpr[]): string => list.map((p) => p.name).join();
  const safety = checksOf(again, "required", "state").filter((p) => p.name !== candidate.name);
  invariant(
    names(safety) === names(checksOf(problem, "required", "state")),
    "the certificate is checked for the invariants of the problem",
  );
  // which is checked with them
  const actionProperties = checksOf(again, "required", "step").filter((p) => p.name !== text.certificate.property);
  invariant(
    names(actionProperties) === names(checksOf(problem, "required", "step")),
    "the certificate is checked for the action properties of the problem",
  );
  invariant(
    names(checksOf(again, "restriction", "state")) === names(checksOf(problem, "restriction", "state")) &&
      names(checksOf(again, "restriction", "step")) === names(checksOf(problem, "restriction", "step")),
    "the certificate has the constraints of the problem",
  );
  invariant(
    again.checkDeadlock === problem.checkDeadlock,
    "the certificate is checked for deadlocks where the problem is",
  );
  return checkInductive(
    again,
    {
      candidate,
      ...(constantInit === null ? {} : { constantInit }),
      safety: limits.isLemma === true ? [] : safety,
      size: tuning.integerProofs.size,
      complete: limits.isLemma !== true,
      perAction: true,
      length: text.certificate.length,
      maxErrors: 1,
      view: null,
      solver: "auto",
      encoding: "auto",
      unfolds: true,
      isProving: true,
      ...limits,
      sample: limits.sample && sampleFor(again, limits.sample),
    },
    reporter,
  ).catch((error: unknown) => unchecked(candidate, error));
}

/** The report for integers that need Z3 in a page that cannot run it: the answer is unknown. */
function unchecked(conjunct: NamedExpr, error: unknown): InductReport {
  if (!(error instanceof SolverUnavailable)) throw error;
  const question = { kind: "initiation", conjunct, action: null, steps: 0 } as const;
  return {
    obligations: [{ ...question, answer: "unknown", seconds: 0, counterexamples: [], reason: error.message }],
    proved: false,
    hasInitialState: true,
    impossible: [],
    solver: "none",
    stats: { solverSeconds: 0, terms: 0 },
  };
}

interface ReadCertificate {
  readonly candidate: NamedExpr;
  /** Its conjuncts as the text lists them. The first says which values each variable may have. */
  readonly claims: readonly NamedExpr[];
  readonly again: Problem;
  readonly constantInit: NamedExpr | null;
  /** The certificate as a spec of its own. */
  readonly model: Model;
}

/** The module of a certificate has errors. */
export class UnreadableCertificate extends InternalError {
  readonly errors: string;

  constructor(text: string, diagnostics: readonly Diagnostic[]) {
    const errors = diagnostics.flatMap((d) => (d.severity === "error" ? [`${d.code} ${d.message}`] : [])).join("; ");
    super(`the generated certificate cannot be parsed (${errors})\n${text}`);
    this.errors = errors;
  }
}

/** The invariant of a certificate, and the problem that it is about. */
export function readCertificate(text: CertificateText, host: FileHost): ReadCertificate {
  const { certificate, config, request } = text;
  const beside = (file: string): string => inDirectory(directoryOf(request.spec), file);
  const files = { spec: beside(`${certificate.module}.tla`), config: beside(`${certificate.module}.cfg`) };
  const texts = { [files.spec]: certificate.text, [files.config]: config };
  const model = readModel({ ...request, ...files }, memoryHost(texts, host));
  const { problem: again, constantInit, diagnostics } = pose(model);
  if (hasErrors(diagnostics)) throw new UnreadableCertificate(certificate.text, diagnostics);
  const definition = model.lowered?.find(certificate.invariant) ?? null;
  invariant(again !== null && definition !== null, "the text of a certificate is a spec with its invariant");
  const { id, name, span, body } = definition;
  const claims = (body.kind === "and" ? body.items : [body]).map((expr) => ({ name, expr, span: expr.span }));
  return {
    candidate: { name, expr: { kind: "apply", definition: id, arguments: [], span }, span },
    claims,
    again,
    constantInit,
    model,
  };
}
