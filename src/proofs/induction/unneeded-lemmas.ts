import type { NamedExpr, Program } from "../../core/ir/ir.ts";
import { mentionedVariables } from "../../core/ir/mentioned-variables.ts";
import { splitConjuncts } from "../../semantics/problem/split-conjuncts.ts";
import { assignmentsAndTests, untypedVariables } from "./candidate-states.ts";
import type { Obligation } from "./obligation.ts";

/** Returns the names of conjuncts that can be removed together: the rest of the candidate, as `written`, is still
 *  inductive and implies `goals`. Types are never among them. Empty without goals, or unless all obligations hold. */
export function unneededLemmas(
  program: Program,
  written: NamedExpr,
  goals: readonly NamedExpr[],
  obligations: readonly Obligation[],
): readonly string[] {
  if (goals.length === 0 || obligations.some((o) => o.answer !== "holds")) return [];
  const goalConjuncts = new Set(goals.flatMap((goal) => splitConjuncts(program, goal)).map(({ expr }) => expr));
  const tests = new Set(assignmentsAndTests(program, written).tests.map((test) => test.written));
  const untyped = untypedVariables(program, written);
  // a type may have been derived from a conjunct about an untyped variable
  const isRemovable = ({ expr }: NamedExpr): boolean =>
    tests.has(expr) && !goalConjuncts.has(expr) && !untyped.some(({ id }) => mentionedVariables(program, expr).has(id));
  const conjuncts = splitConjuncts(program, written);
  const unneeded = new Set(conjuncts.map(({ name }) => name));
  for (const conjunct of conjuncts) if (!isRemovable(conjunct)) unneeded.delete(conjunct.name);
  // A lemma is needed if it is in the support of a safety obligation, or of the consecution of a needed conjunct. An
  // unknown support counts as all lemmas. Repeat until nothing changes.
  for (let before = Infinity; unneeded.size < before;) {
    before = unneeded.size;
    for (const { kind, conjunct, support = [...unneeded] } of obligations)
      if (kind === "safety" || (kind === "consecution" && !unneeded.has(conjunct.name)))
        support.forEach((name) => unneeded.delete(name));
  }
  return [...unneeded];
}
