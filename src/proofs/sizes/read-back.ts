import type { NamedExpr, Problem } from "../../core/ir/ir.ts";
import type { Lowered } from "../../frontend/lower/lowered.ts";
import type { Model } from "../../frontend/model/index.ts";
import type { Certificate } from "../certificate/invariant/certificate-module.ts";
import { certificateText } from "../certificate/validate/certificate-text.ts";

/** A problem and its invariant, as they are read from the text of a certificate. */
export interface ReadBack {
  /** Without the constants by which the certificate names model values: the user's model does not have them. */
  readonly lowered: Lowered;
  /** With the user's checks only. */
  readonly problem: Problem;
  readonly candidate: NamedExpr;
  /** The conjuncts of the candidate. The first gives the types. */
  readonly claims: readonly NamedExpr[];
}

/** Parses a certificate again; null if it is rejected. */
export async function readBack(model: Model, problem: Problem, certificate: Certificate): Promise<ReadBack | null> {
  const { readCertificate } = await import("../certificate/validate/read-certificate.ts"); // loads the parser
  const read = readCertificate(certificateText(certificate, problem, model), model.host);
  if (read.kind === "rejected" || read.model.lowered === null) return null;
  const { again, candidate, claims } = read;
  const { lowered } = read.model;
  const own = lowered.program.definitions
    .filter(({ span }) => span.file === candidate.span.file)
    .map(({ name }) => name);
  return {
    lowered: { ...lowered, constants: new Map([...lowered.constants].filter(([, name]) => !own.includes(name))) },
    problem: { ...again, checks: again.checks.filter(({ name }) => name !== candidate.name) },
    candidate,
    claims,
  };
}
