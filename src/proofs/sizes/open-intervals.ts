// A certificate for N = 3 writes the values of a variable as `1..3`, which fits no other N.
import { changedWith, integersAmong, type OpenConstant } from "../../../encodings/first-order/open-constants.ts";
import { call, literal } from "../../core/ir/build.ts";
import { expressionKey } from "../../core/ir/expression-key.ts";
import { freeLocals } from "../../core/ir/free-locals.ts";
import type { Argument, Expr, NamedExpr, Problem } from "../../core/ir/ir.ts";
import { mapParts } from "../../core/ir/map-parts.ts";
import { evaluatedParts, reachable } from "../../core/ir/reachable.ts";
import { reaches } from "../../core/ir/reaches.ts";
import { isPrintable } from "../../frontend/print/index.ts";
import { constantValues } from "../../semantics/problem/constant-values.ts";
import { splitConjuncts } from "../../semantics/problem/split-conjuncts.ts";
import { formulasOf } from "./obstacles.ts";

/**
 * Returns candidates for an invariant at other sizes: the claims of a certificate, in which a conjunct with an interval
 * such as `1..3` is preceded by one with `1..N`. The equal bound may be a coincidence, so both remain candidates.
 */
export function withOpenIntervals(
  problem: Problem,
  claims: readonly NamedExpr[],
  open: readonly OpenConstant[],
): readonly NamedExpr[] {
  const { program } = problem;
  const bounds = openBounds(problem, integersAmong(open));
  const opened = (e: Expr): Expr => {
    const [low, high] = literalBounds(e) ?? [];
    const bound = bounds.find(({ value }) => value === high);
    return low === undefined || bound === undefined ? mapParts(e, opened) : call("..", literal(low), bound.expr);
  };
  return claims.flatMap((claim) => {
    const conjuncts = splitConjuncts(program, claim);
    const candidates = conjuncts.flatMap((conjunct) => {
      const expr = opened(conjunct.expr);
      return expressionKey(expr) === expressionKey(conjunct.expr) ? [conjunct] : [{ ...conjunct, expr }, conjunct];
    });
    return candidates.length === conjuncts.length ? [claim] : candidates;
  });
}

/** Returns the spec's upper bounds that depend on these constants, and then the constants, with their configured values. */
function openBounds(
  problem: Problem,
  integers: readonly OpenConstant[],
): readonly { readonly expr: Expr; readonly value: number }[] {
  const { program } = problem;
  const changed = changedWith(program, integers);
  const isOpen = (e: Argument): boolean => e.kind === "apply" && changed.has(e.definition);
  const dependsOnOpen = reaches(isOpen);
  const valueOf = constantValues(program);
  const parts = formulasOf(problem).flatMap((formula) => [...reachable(formula, (e) => evaluatedParts(e, program))]);
  const written = parts.flatMap((e) => (e.kind === "builtin" && e.operator === ".." ? [e.arguments[1]] : []));
  return [...written, ...parts.filter(isOpen)].flatMap((expr) => {
    if (expr.kind === "lambda" || !dependsOnOpen(program, expr) || freeLocals(expr).size > 0) return [];
    const value = valueOf(expr);
    return typeof value === "number" && isPrintable(program, expr) ? [{ expr, value }] : [];
  });
}

/** Returns the bounds of `1..3`, or of `{1, 2}`; null for any other expression. */
function literalBounds(e: Expr): readonly [number, number] | null {
  const parts = e.kind === "set" ? e.elements : e.kind === "builtin" && e.operator === ".." ? e.arguments : [];
  const [low, high] = parts.map(numberIn);
  if (parts.length !== 2 || low === null || high === null) return null;
  return e.kind !== "set" || high === low + 1 ? [low, high] : null;
}

function numberIn(e: Argument): number | null {
  if (e.kind === "literal") return typeof e.value === "number" ? e.value : null;
  const negated = e.kind === "builtin" && e.operator === "-." ? numberIn(e.arguments[0]) : null;
  return negated === null ? null : -negated;
}
