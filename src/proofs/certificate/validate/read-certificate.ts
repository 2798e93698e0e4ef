import { directoryOf, inDirectory } from "../../../base/path.ts";
import type { NamedExpr, Problem } from "../../../core/ir/ir.ts";
import { problemDifference } from "../../../core/ir/problem-difference.ts";
import { type Model, pose } from "../../../frontend/model/index.ts";
import { memoryHost } from "../../../frontend/model/memory-host.ts";
import { readModel } from "../../../frontend/model/read-model.ts";
import type { FileHost } from "../../../frontend/module/loaded.ts";
import type { CertificateText } from "./certificate-text.ts";

export interface ReadCertificate {
  readonly kind: "read";
  /** The certificate's inductive invariant. */
  readonly candidate: NamedExpr;
  /** The invariant's conjuncts, in source order. The first is the type invariant. */
  readonly claims: readonly NamedExpr[];
  /**
   * The problem as it was read back. It equals the posed one, with the certificate's invariant or property as a further
   * check.
   */
  readonly again: Problem;
  readonly constantInit: NamedExpr | null;
  /** The certificate as a spec of its own. */
  readonly model: Model;
}

/** Parses a certificate as a spec, and rejects it unless it poses the problem that it was written for. */
export function readCertificate(
  { certificate, config, problem, request }: CertificateText,
  host: FileHost,
): ReadCertificate | { readonly kind: "rejected"; readonly reason: string } {
  const nextToSpec = (file: string): string => inDirectory(directoryOf(request.spec), file);
  const files = { spec: nextToSpec(`${certificate.module}.tla`), config: nextToSpec(`${certificate.module}.cfg`) };
  const texts = { [files.spec]: certificate.text, [files.config]: config };
  const { dialect, stringOrder } = problem.program;
  const rankedStrings = stringOrder?.ranked ?? []; // without ranks the order is alphabetical, as in the problem
  const reading = { dialect, rankedStrings, reversesComputed: stringOrder?.reversesComputed };
  const model = readModel({ ...request, ...files, ...reading }, memoryHost(texts, host));
  const { problem: again, constantInit, diagnostics } = pose(model);
  const definition = model.lowered?.find(certificate.invariant) ?? null;
  if (again === null || definition === null) {
    const error = diagnostics.find(({ severity }) => severity === "error");
    const cause = error === undefined ? `no ${certificate.invariant}` : `${error.code} ${error.message}`;
    return { kind: "rejected", reason: `the generated module has an error (${cause})` };
  }
  const checks = again.checks.filter(({ name }) => name !== certificate.invariant && name !== certificate.property);
  const difference = problemDifference(problem, { ...again, checks });
  if (difference !== null)
    return { kind: "rejected", reason: `the generated module poses another model (${difference})` };
  const { id, name, span, body } = definition;
  const claims = (body.kind === "and" ? body.items : [body]).map((expr) => ({ name, expr, span: expr.span }));
  const candidate: NamedExpr = { name, expr: { kind: "apply", definition: id, arguments: [], span }, span };
  return { kind: "read", candidate, claims, again, constantInit, model };
}
