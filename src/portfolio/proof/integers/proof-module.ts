import { invariant } from "../../../base/invariant.ts";
import { type Certificate, statedCertificate } from "../../../certificate/invariant/certificate-module.ts";
import { namedValues } from "../../../certificate/invariant/named-values.ts";
import { provedNames } from "../../../certificate/invariant/proved-names.ts";
import { certificateText } from "../../../certificate/validate/certificate-text.ts";
import { readCertificate } from "../../../certificate/validate/read-certificate.ts";
import { noSpan } from "../../../base/span.ts";
import { checksOf } from "../../../core/ir/checks-of.ts";
import { Unsupported } from "../../../eval/symbolic/index.ts";
import type { Expr, NamedExpr, Problem, Program } from "../../../core/ir/ir.ts";
import { constraintsOf } from "../../../eval/verdict/restriction.ts";
import { type Model, writtenExpressions } from "../../../frontend/model/index.ts";
import { type Glossary, glossaryOf } from "../../../transforms/integers/glossary.ts";
import { NameSupply } from "../../../transforms/text/name-supply.ts";

/** Expressions of a module that extends the spec. */
export interface Parsed {
  readonly program: Program;
  readonly exprs: readonly Expr[];
  readonly constantInit: NamedExpr | null;
}

/** Writes and reads modules that extend a spec. Candidates are texts throughout, so a proof needs no translation. */
export interface ProofModule {
  readonly model: Model;
  readonly problem: Problem;
  readonly glossary: Glossary;
  /** The names of those invariants of the problem that such a module can name. */
  readonly invariants: readonly string[];
  readonly certificate: (conjuncts: readonly string[]) => Certificate;
  /** Throws `Unsupported` if the texts clash with the names of the spec. */
  readonly parse: (texts: readonly string[]) => Parsed;
}

export function proofModule(model: Model, problem: Problem): ProofModule {
  const { program } = problem;
  const { variables } = program;
  const taken = new Set([...(model.lowered?.names ?? []), ...variables.map((v) => v.name)]);
  const supply = new NameSupply(taken);
  const { names, made } = namedValues(program, supply);
  const { definitions, nameOf } = writtenExpressions(model);
  const frame = {
    program,
    variables,
    definitions,
    taken,
    properties: provedNames(problem),
    within: constraintsOf(problem),
    length: 1,
  };
  const certificate = (conjuncts: readonly string[]): Certificate => statedCertificate(frame, conjuncts, made());
  const parse = (texts: readonly string[]): Parsed => {
    const list = certificate(["TRUE", `<<${[...texts, variables[0].name].join(",\n")}>> = <<>>`]);
    const read = readCertificate(certificateText(list, problem, model), model.host);
    if (read.kind === "rejected")
      throw new Unsupported(`candidate invariants cannot be written for this spec: ${read.reason}`, noSpan);
    const { again, claims, constantInit } = read;
    const { expr } = claims[claims.length - 1];
    invariant(
      expr.kind === "builtin" && expr.arguments[0].kind === "tuple",
      "a list of expressions is read as a tuple",
    );
    return { program: again.program, exprs: expr.arguments[0].elements.slice(0, -1), constantInit };
  };
  const invariants = checksOf(problem, "required", "state").flatMap(({ name }) => {
    const definition = model.lowered?.find(name);
    return definition != null && definition.level <= 1 && definition.local !== true ? [nameOf(name)] : [];
  });
  return { model, problem, invariants, glossary: glossaryOf(problem, names, supply), certificate, parse };
}
