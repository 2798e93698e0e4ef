import type { Expr } from "../../../core/ir/ir.ts";
import type { ProofModule } from "../proof-module.ts";
import { distinctConjuncts } from "../sources/stated/stated-conjuncts.ts";
import type { Lemma } from "../lemma-pool.ts";
import type { LemmaSources } from "../lemma-sources.ts";
import { asImplications } from "./clauses.ts";

/** Returns the conjuncts of a certificate: the given predicates and the lemmas that the spec states, by the names of
 *  their definitions where all conjuncts of one are there, and then the derived lemmas. */
export function conjunctsFor(
  { problem, invariants, stated }: ProofModule,
  { survey, writer }: LemmaSources,
  given: readonly Expr[],
  lemmas: readonly Lemma[],
): readonly Expr[] {
  const partsOf = (expr: Expr): readonly Expr[] =>
    distinctConjuncts(problem.program, [{ name: "", expr, span: expr.span }]).map((part) => part.expr);
  const isWritten = ({ source }: Lemma): boolean => source !== "precondition" && source !== "quorum";
  const parts = new Set([...given, ...lemmas.filter(isWritten).map(({ expr }) => expr)].flatMap(partsOf));
  const names = [...invariants, ...stated()]
    .map(({ expr }) => ({ expr, own: partsOf(expr) }))
    .filter(({ own }) => own.every((part) => parts.has(part)))
    .sort((a, b) => b.own.length - a.own.length);
  const written = new Set([...parts].map((part) => names.find(({ own }) => own.includes(part))?.expr ?? part));
  const derived = lemmas.filter((lemma) => !isWritten(lemma)).map(({ bad }) => bad);
  return [...written, ...asImplications(derived, survey, writer)];
}
