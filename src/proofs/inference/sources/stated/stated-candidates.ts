import { call, reference } from "../../../../core/ir/build.ts";
import { checksOf } from "../../../../core/ir/checks-of.ts";
import { expressionKey } from "../../../../core/ir/expression-key.ts";
import { freeLocals } from "../../../../core/ir/free-locals.ts";
import type { Argument, Expr, NamedExpr, Problem } from "../../../../core/ir/ir.ts";
import { mentionedVariables } from "../../../../core/ir/mentioned-variables.ts";
import { mentionsPrime } from "../../../../core/ir/mentions-prime.ts";
import { evaluatedParts, reachable } from "../../../../core/ir/reachable.ts";
import { splitConjuncts } from "../../../../semantics/problem/split-conjuncts.ts";
import { isPrintable } from "../../../../frontend/print/index.ts";

const maxCandidates = 40;

/**
 * Returns printable candidate invariants that are taken from the text of the spec. These are the conjuncts of its
 * invariants and of the `stated` predicates, except those of Init, and the comparisons in its guards with their
 * negations.
 */
export function statedCandidates(problem: Problem, stated: readonly NamedExpr[]): readonly Expr[] {
  const { program, init, next } = problem;
  const partsOf = (e: Expr | null): readonly Argument[] =>
    e === null ? [] : [...reachable(e, (x) => evaluatedParts(x, program))];
  const partsOfInit = new Set(partsOf(init));
  const referenceByBody = new Map(
    program.definitions.filter((d) => d.parameters.length === 0).map((d) => [d.body, reference(d)]),
  );
  const conjuncts = [...checksOf(problem, "required", "state"), ...stated]
    .flatMap((predicate) => splitConjuncts(program, predicate))
    .flatMap(({ expr }) => (partsOfInit.has(expr) ? [] : [referenceByBody.get(expr) ?? expr]));
  const guards = partsOf(next)
    .filter((e) => e.kind === "builtin")
    .filter((e) => ["<", ">", "\\leq", "\\geq"].includes(e.operator) && freeLocals(e).size === 0)
    .filter((e) => !mentionsPrime(program, e) && mentionedVariables(program, e).size > 0);
  const all = [...conjuncts, ...guards.flatMap((e) => [e, call("~", e)])].filter((e) => isPrintable(program, e));
  return [...new Map(all.map((e) => [expressionKey(e), e])).values()].slice(0, maxCandidates);
}
