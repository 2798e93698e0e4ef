import { checksOf } from "../../core/ir/checks-of.ts";
import { freeLocals } from "../../core/ir/free-locals.ts";
import type { Argument, Expr, Problem } from "../../core/ir/ir.ts";
import { mentionedVariables } from "../../core/ir/mentioned-variables.ts";
import { mentionsPrime } from "../../core/ir/mentions-prime.ts";
import { evaluatedParts, reachable } from "../../core/ir/reachable.ts";
import { splitConjuncts } from "../../eval/problem/split-conjuncts.ts";
import type { Model } from "../../frontend/model/index.ts";
import { namesLocal } from "../predicates/action-scope.ts";
import { statedPredicates } from "../predicates/stated-predicates.ts";
import { textInPlace } from "../text/text-in-place.ts";

const maxTexts = 40;

/** Returns candidates in the spec's own words: the conjuncts of its invariants and other state predicates, and the
 *  comparisons in its guards with their negations. A text may mean nothing, or something else, in the root module. */
export function statedTexts({ lowered, sources }: Model, problem: Problem): readonly string[] {
  const { program, init, next } = problem;
  const partsOf = (e: Expr | null): readonly Argument[] =>
    e === null ? [] : [...reachable(e, (x) => evaluatedParts(x, program))];
  const textOf = (e: Expr): readonly string[] =>
    namesLocal(program, e) ? [] : [textInPlace(e.span, sources) ?? []].flat();
  const initial = new Set(partsOf(init));
  const conjuncts = [...checksOf(problem, "required", "state"), ...(lowered === null ? [] : statedPredicates(lowered))]
    .flatMap((predicate) => splitConjuncts(program, predicate))
    .filter(({ expr }) => !initial.has(expr))
    .flatMap(({ name, expr }) => (/^\w+$/.test(name) && lowered?.find(name)?.local !== true ? [name] : textOf(expr)));
  const guards = partsOf(next)
    .filter((e) => e.kind === "builtin")
    .filter((e) => ["<", ">", "\\leq", "\\geq"].includes(e.operator) && freeLocals(e).size === 0)
    .filter((e) => !mentionsPrime(program, e) && mentionedVariables(program, e).size > 0)
    .flatMap(textOf);
  return [...new Set([...conjuncts, ...guards.flatMap((text) => [text, `~(${text})`])])].slice(0, maxTexts);
}
