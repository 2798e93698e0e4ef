import { type Certificate, statedCertificate } from "../certificate/invariant/certificate-module.ts";
import { namedValues } from "../certificate/invariant/named-values.ts";
import { provedNames } from "../certificate/invariant/proved-names.ts";
import { reference } from "../../core/ir/build.ts";
import { checksOf } from "../../core/ir/checks-of.ts";
import { freeLocals } from "../../core/ir/free-locals.ts";
import type { Expr, NamedExpr, Problem } from "../../core/ir/ir.ts";
import { Unsupported } from "../../../encodings/tla/index.ts";
import { constraintsOf } from "../../semantics/verdict/restriction.ts";
import { type Model, pose, takenNames, writtenExpressions } from "../../frontend/model/index.ts";
import { isPrintable, printExpression } from "../../frontend/print/index.ts";
import { type Glossary, glossaryOf } from "./types/glossary.ts";
import { NameSupply } from "../../frontend/print/name-supply.ts";
import { givenLemmas, statedLemmas } from "./sources/stated/given-lemmas.ts";

/** A problem, together with the means to build candidate invariants for it and to print them as a certificate. */
export interface ProofModule {
  readonly model: Model;
  readonly problem: Problem;
  /** The predicate that constrains the constants without a value; null if there is none. */
  readonly constantInit: NamedExpr | null;
  /** The variables and constants that candidates may mention. */
  readonly glossary: Glossary;
  /** The printable invariants of the problem. */
  readonly invariants: readonly NamedExpr[];
  /** The lemmas that the user has given. */
  readonly given: readonly NamedExpr[];
  /** Returns the given lemmas, followed by the state predicates of the spec. */
  readonly stated: () => readonly NamedExpr[];
  /** Prints an expression on one line. This and `certificate` throw `Unsupported` if an operator is overridden. */
  readonly textOf: (e: Expr) => string;
  readonly certificate: (conjuncts: readonly Expr[]) => Certificate;
}

/** Prepares a proof of the problem. `lemmas` are the names and expressions that the user has given. */
export function proofModule(model: Model, problem: Problem, lemmas: readonly string[] = []): ProofModule {
  const { program } = problem;
  const { variables } = program;
  const taken = new Set([...takenNames(model), ...variables.map((v) => v.name)]);
  const supply = new NameSupply(taken);
  const { names } = namedValues(program, supply);
  const textOf = (e: Expr): string => {
    const locals = new Map([...freeLocals(e)].map(([id, { name }]) => [id, name]));
    const printed = printExpression(program, e, { locals, width: Infinity, nameOf: names });
    if (printed.kind === "printed") return printed.text;
    throw new Unsupported(`a candidate invariant cannot be written: ${printed.reason}`, e.span);
  };
  const certificateContext = {
    program,
    variables,
    definitions: writtenExpressions(model).definitions,
    taken,
    properties: provedNames(problem),
    within: constraintsOf(problem, writtenExpressions(model).nameOf),
    length: 1,
  };
  const certificate = (conjuncts: readonly Expr[]): Certificate => {
    conjuncts.forEach(textOf); // throws if one cannot be printed
    return statedCertificate(certificateContext, conjuncts);
  };
  const invariants = checksOf(problem, "required", "state").flatMap((check) => {
    const definition = model.lowered?.find(check.name);
    const expr = definition == null || definition.level > 1 ? null : reference(definition);
    return expr !== null && isPrintable(program, expr) ? [{ ...check, expr }] : [];
  });
  const constantInit = model.request.constantInit === undefined ? null : pose(model).constantInit;
  const glossary = glossaryOf(problem, model.lowered?.overridden ?? [], textOf, supply);
  const given = givenLemmas(model, lemmas);
  const stated = (): readonly NamedExpr[] => statedLemmas(model, problem, lemmas);
  return { model, problem, constantInit, invariants, given, stated, glossary, textOf, certificate };
}
