// Assembles the content of the prover's certificates. A certificate is a TLA+ module that states the inductive
// invariant, so that it can be validated without the search.
import {
  type Certificate,
  type CertificateContent,
  type Conjuncts,
  certificateModule,
} from "../../certificate/invariant/certificate-module.ts";
import { provedNames } from "../../certificate/invariant/proved-names.ts";
import { checksOf } from "../../../core/ir/checks-of.ts";
import type { NamedExpr, Problem } from "../../../core/ir/ir.ts";
import { constraintsOf } from "../../../semantics/verdict/restriction.ts";
import type { ProveOptions } from "../../task.ts";

/** The fields that all certificates of one proof share. */
export type SharedContent = Omit<CertificateContent, "program" | "named" | "excluded" | "length" | "conjuncts">;

/** Returns those of the shared fields that do not depend on the search. */
export function contentOf(
  problem: Problem,
  options: ProveOptions,
): Omit<SharedContent, "system" | "counters" | "taken" | "lemmas"> {
  return {
    variables: problem.program.variables,
    definitions: options.expressions?.definitions ?? [],
    properties: provedNames(problem),
    within: constraintsOf(problem, options.expressions?.nameOf),
    about: options.about,
  };
}

/** Returns the name that the certificate uses for an invariant, which differs if it was given as an expression. */
const nameInCertificate = ({ expressions }: ProveOptions, name: string): string => expressions?.nameOf(name) ?? name;

/** Returns the invariants, or null if one has no definition that a certificate could name. */
export function nameableInvariants(problem: Problem, options: ProveOptions): readonly NamedExpr[] | null {
  const invariants = checksOf(problem, "required", "state");
  const isNameable = ({ name }: NamedExpr): boolean => {
    const isIdentifier = /^\w+$/.test(nameInCertificate(options, name));
    // levels 0 and 1 are constants and state predicates
    return (
      isIdentifier &&
      problem.program.definitions.some((d) => d.name === name && d.parameters.length === 0 && d.level <= 1)
    );
  };
  return invariants.every(isNameable) ? invariants : null;
}

/** Returns the certificate of invariants that are inductive over `length` steps; null if it cannot be written. */
export function inductionCertificate(
  { program }: Problem,
  options: ProveOptions,
  content: SharedContent,
  { invariants, length }: { readonly invariants: readonly NamedExpr[]; readonly length: number },
): Certificate | null {
  const conjuncts = (): Conjuncts => ({
    shapes: content.system.shapes,
    clauses: invariants.map(({ name }) => nameInCertificate(options, name)),
  });
  return certificateModule({ ...content, program, named: [], excluded: [], length, conjuncts });
}
