import { spend, ticks } from "../../runtime/index.ts";

/** A sum of terms with their coefficients. The empty text stands for 1. */
export type Linear = readonly (readonly [text: string, coefficient: bigint])[];

const magnitude = (n: bigint): bigint => (n < 0n ? -n : n);

/** Returns the text of a term as a factor of a product. */
export const asFactor = (text: string): string => (/ [-+] /.test(text) ? `(${text})` : text);

/** Returns `sum relation 0` with positive coefficients on both sides. */
export function comparisonText(sum: Linear, relation: string): string {
  const side = (sign: bigint): string =>
    sum
      .filter(([, c]) => c * sign > 0n)
      .toSorted(([a], [b]) => Number(a === "") - Number(b === ""))
      .map(([text, c]) => (text === "" ? `${c * sign}` : c === sign ? text : `${c * sign} * ${asFactor(text)}`))
      .join(" + ") || "0";
  return `${side(1n)} ${relation} ${side(-1n)}`;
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
    const products = basis.map((vector) =>
      vector.reduce((sum, c, i) => (c === 0n ? sum : sum + c * columns[i][row]), 0n),
    );
    const at = products.findIndex((p) => p !== 0n);
    if (at < 0) continue;
    const pivot = basis[at];
    basis = basis.flatMap((vector, k) =>
      k === at ? [] : [reduced(vector.map((c, i) => c * products[at] - pivot[i] * products[k]))],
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
