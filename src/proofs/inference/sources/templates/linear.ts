import { makeInteger } from "../../../../core/value/index.ts";
import type { Expr } from "../../../../core/ir/ir.ts";
import { call, chain, literal } from "../../../../core/ir/build.ts";
import { spend, ticks } from "../../../../runtime/index.ts";

/** A sum of terms with their coefficients. A null term stands for the constant 1. */
export type Linear = readonly (readonly [term: Expr | null, coefficient: bigint])[];

const magnitude = (n: bigint): bigint => (n < 0n ? -n : n);

export type Relation = "=" | "#" | "<" | ">" | "\\leq" | "\\geq";

/** Returns the sum as an expression. An empty sum is 0. */
export function sumOf(sum: Linear): Expr {
  const terms = sum.map(([e, c]) => {
    const factor = literal(makeInteger(c));
    return e === null ? factor : c === 1n ? e : chain("*", [factor, e]);
  });
  return terms.length === 0 ? literal(0) : chain("+", terms);
}

/** Returns `sum relation 0`, with the negative terms moved to the right, and a constant last on its side. */
export function comparison(sum: Linear, relation: Relation): Expr {
  const ordered = sum.toSorted(([a], [b]) => Number(a === null) - Number(b === null));
  const side = (sign: bigint): Expr => sumOf(ordered.flatMap(([e, c]) => (c * sign > 0n ? [[e, c * sign]] : [])));
  return call(relation, side(1n), side(-1n));
}

/** Returns a basis of the vectors that are orthogonal to all rows: the linear equalities among the columns (Karr, 1976;
 *  Sharma et al., ESOP'13). Each expresses one column by earlier ones. */
export function nullSpace(
  columns: readonly (readonly bigint[])[],
  rows: Iterable<number>,
): readonly (readonly bigint[])[] {
  let basis = columns.map((_, i) => columns.map((_, j): bigint => (i === j ? 1n : 0n)));
  for (const row of rows) {
    if (basis.length === 0) break;
    spend(basis.length * columns.length * ticks.element);
    // eliminate one basis vector, and make the others orthogonal to this row
    const products = basis.map((vector) =>
      vector.reduce((sum, c, i) => (c === 0n ? sum : sum + c * columns[i][row]), 0n),
    );
    const pivotIndex = products.findIndex((p) => p !== 0n);
    if (pivotIndex < 0) continue;
    const pivot = basis[pivotIndex];
    basis = basis.flatMap((vector, k) =>
      k === pivotIndex ? [] : [reduced(vector.map((c, i) => c * products[pivotIndex] - pivot[i] * products[k]))],
    );
  }
  return basis;
}

/** Divides by the greatest common divisor, and makes the last coefficient positive. */
function reduced(vector: readonly bigint[]): bigint[] {
  let divisor = 0n;
  for (let rest of vector.map(magnitude)) while (rest !== 0n) [divisor, rest] = [rest, divisor % rest];
  const sign = (vector.findLast((c) => c !== 0n) ?? 1n) < 0n ? -1n : 1n;
  return vector.map((c) => (sign * c) / divisor);
}
