// Translates the invariant that Z3's Spacer has found from SMT-LIB back to TLA+. The invariant is the definition of the
// predicate `reachable`, whose parameters are the cells: the integer and Boolean parts of the state. Negations are
// pushed inwards on the way, so most functions take a formula together with its sign.
import type { Expr } from "../../../../core/ir/ir.ts";
import { call, chain, conditional, implication, junction, literal } from "../../../../core/ir/build.ts";
import type { Cell } from "./cells.ts";
import { comparison, type Linear, type Relation, sumOf } from "../templates/linear.ts";

type SExpr = string | readonly SExpr[];

/** A formula without `let`, whose leaves are cells, numerals and Booleans. */
type Tree = Cell | { readonly operator: string; readonly operands: readonly Tree[] };

/** Thrown for an operator that has no translation. */
class Untranslatable extends Error {}

/** Returns the conjuncts of `reachable` in a model of Z3, without those that use unknown operators. */
export function solutionConjuncts(model: string, cells: readonly Cell[]): readonly Expr[] {
  const definition = parse(model)
    .flat()
    .find((e) => e[0] === "define-fun" && e[1] === "reachable");
  if (definition === undefined) return [];
  const [, , declarations, , body] = definition; // (define-fun reachable (declarations) Bool body)
  const parameters = new Map([...declarations].map(([name], i) => [name, cells[i]]));
  return operandsOf("and", expand(body, parameters), true).flatMap(([conjunct, sign]) => {
    try {
      return [clauseOf(conjunct, sign)];
    } catch (error) {
      if (error instanceof Untranslatable) return [];
      throw error;
    }
  });
}

/** Parses a sequence of S-expressions. */
function parse(text: string): readonly SExpr[] {
  const open: SExpr[][] = [[]];
  for (const [token] of text.matchAll(/[()]|[^\s()]+/g)) {
    if (token === "(") open.push([]);
    else {
      const item = token === ")" ? (open.pop() ?? []) : token;
      open.at(-1)?.push(item);
    }
  }
  return open[0] ?? [];
}

/** Substitutes the bound names, and eliminates `let`. */
function expand(e: SExpr, bound: ReadonlyMap<SExpr, Tree>): Tree {
  if (typeof e === "string") return bound.get(e) ?? { operator: e, operands: [] };
  const [head, ...rest] = e;
  if (head !== "let") return { operator: String(head), operands: rest.map((x) => expand(x, bound)) };
  const definitions = [...rest[0]].map(([name, value]) => [name, expand(value, bound)] as const);
  return expand(rest[1], new Map([...bound, ...definitions]));
}

type Signed = readonly [formula: Tree, isPositive: boolean];

/** Flattens a conjunction or a disjunction, through negations. */
function operandsOf(junction: "and" | "or", e: Tree, sign: boolean): readonly Signed[] {
  if ("expr" in e) return [[e, sign]];
  if (e.operator === "not") return operandsOf(junction, e.operands[0], !sign);
  const isSame = e.operator === ((junction === "and") === sign ? "and" : "or");
  return isSame ? e.operands.flatMap((x) => operandsOf(junction, x, sign)) : [[e, sign]];
}

/** Translates a clause to an implication, which reads best with the Boolean cells among its premises. */
function clauseOf(e: Tree, sign: boolean): Expr {
  // negated Boolean cells come first, then positive ones, then all other literals
  const rank = ([formula, isPositive]: Signed): number => ("expr" in formula ? Number(isPositive) : 2);
  const literals = operandsOf("or", e, sign).toSorted((a, b) => rank(a) - rank(b));
  const premises = literals.slice(0, -1).map(([formula, isPositive]) => formulaOf(formula, !isPositive));
  return implication(premises, formulaOf(...literals[literals.length - 1]));
}

/** The relations of SMT-LIB, each with its negation. */
const relations: ReadonlyMap<string, readonly [Relation, Relation]> = new Map([
  ["<=", ["\\leq", ">"]],
  [">=", ["\\geq", "<"]],
  ["<", ["<", "\\geq"]],
  [">", [">", "\\leq"]],
  ["=", ["=", "#"]],
]);

function isNumber(e: Tree): boolean {
  if ("expr" in e) return e.sort === "Int";
  if (e.operator === "ite") return isNumber(e.operands[1]);
  return /^(\d+|[-+*]|mod|div)$/.test(e.operator);
}

/** Translates a formula, or its negation if `sign` is false. */
function formulaOf(e: Tree, sign: boolean): Expr {
  if ("expr" in e) {
    const { expr } = e;
    if (sign) return expr;
    return expr.kind === "builtin" && expr.operator === "=" ? { ...expr, operator: "#" } : call("~", expr);
  }
  const { operator, operands } = e;
  const [a, b, c] = operands;
  if (operator === "true" || operator === "false") return literal((operator === "true") === sign);
  if (operator === "not") return formulaOf(a, !sign);
  if (operator === "and" || operator === "or") {
    const items = operands.map((x) => formulaOf(x, sign));
    return junction((operator === "and") === sign ? "and" : "or", items);
  }
  if (operator === "ite") return conditional(formulaOf(a, true), formulaOf(b, sign), formulaOf(c, sign));
  const relation = relations.get(operator)?.[sign ? 0 : 1];
  if (relation === undefined || operands.length !== 2) throw new Untranslatable();
  if (!isNumber(a)) return call("<=>", formulaOf(a, true), formulaOf(b, sign));
  return comparisonWithZero([...linear(a, 1n), ...linear(b, -1n)], relation);
}

/** Translates a comparison of a sum with 0. Spacer negates its cubes, so `x <= 10` arrives as `x < 11`. A strict
 *  comparison is therefore made non-strict if that moves its constant towards 0. */
function comparisonWithZero(sum: Linear, relation: Relation): Expr {
  const constant = sum.reduce((total, [term, coefficient]) => (term === null ? total + coefficient : total), 0n);
  const terms = sum.filter(([term]) => term !== null);
  if (relation === "<" && constant < 0n) return comparison([...terms, [null, constant + 1n]], "\\leq");
  if (relation === ">" && constant > 0n) return comparison([...terms, [null, constant - 1n]], "\\geq");
  return comparison([...terms, [null, constant]], relation);
}

/** Translates `factor` times an integer term to a sum. A nonlinear part becomes one of its terms. */
function linear(e: Tree, factor: bigint): Linear {
  if ("expr" in e) return [[e.expr, factor]];
  const { operator, operands } = e;
  const [a, b, c] = operands;
  if (/^\d+$/.test(operator)) return [[null, factor * BigInt(operator)]];
  if (operator === "+") return operands.flatMap((x) => linear(x, factor));
  if (operator === "-") return operands.flatMap((x, i) => linear(x, i === 0 && b !== undefined ? factor : -factor));
  if (operator === "ite") return [[conditional(formulaOf(a, true), termOf(b), termOf(c)), factor]];
  if (operator === "mod" || operator === "div")
    return [[call(operator === "mod" ? "%" : "\\div", termOf(a), termOf(b)), factor]];
  if (operator !== "*") throw new Untranslatable();
  const [[term, coefficient], secondSummand] = linear(a, 1n);
  const isConstantMultiple = term === null && secondSummand === undefined && c === undefined;
  return isConstantMultiple ? linear(b, factor * coefficient) : [[chain("*", operands.map(termOf)), factor]];
}

const termOf = (e: Tree): Expr => sumOf(linear(e, 1n));
