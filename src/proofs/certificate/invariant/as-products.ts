import { noSpan as span } from "../../../base/span.ts";
import { call, chain } from "../../../core/ir/build.ts";
import type { Expr } from "../../../core/ir/ir.ts";
import { isField } from "../../../core/ir/value-expression.ts";
import { makeSet } from "../../../core/value/construct.ts";
import { printValue } from "../../../core/value/print.ts";
import type { Value } from "../../../core/value/value.ts";
import { enumeration, lineOf, valueExpr, type Vocabulary } from "../../../frontend/print/vocabulary.ts";

/** Tuples of one length, or records of the same fields, as rows. */
interface Rows {
  readonly fields: readonly string[] | null;
  readonly rows: readonly (readonly Value[])[];
}

/**
 * Returns a set of tuples and records as a union of products, as in
 * `[rm : RM, type : {"Prepared"}] \union (Node \X Node)`.
 * Returns null if it is not a union of a few products, or if listing its elements is shorter.
 */
export function asProducts(values: readonly Value[], words: Vocabulary): Expr | null {
  const groups = new Map<string, Rows & { readonly rows: (readonly Value[])[] }>();
  const others: Value[] = [];
  for (const value of values) {
    const row = rowOf(value);
    if (row === null) {
      others.push(value);
      continue;
    }
    const key = row.fields?.join() ?? `${row.cells.length}`;
    const group = groups.get(key) ?? { fields: row.fields, rows: [] };
    groups.set(key, group);
    group.rows.push(row.cells);
  }
  const products = [...groups.values()].map(productsOf);
  if (products.length === 0 || products.some((p) => p === null)) return null;
  const listed = (all: readonly Value[]): Expr => enumeration(all.map((v) => valueExpr(v, words)));
  const sets = products.flatMap((list) => (list ?? []).map((rows) => product(rows, words)));
  const union = chain("\\union", others.length === 0 ? sets : [...sets, listed(others)]);
  const length = (set: Expr): number => lineOf(call("SUBSET", set), words).length; // with its parentheses
  return length(union) < length(listed(values)) ? union : null;
}

function rowOf(value: Value): { readonly fields: readonly string[] | null; readonly cells: readonly Value[] } | null {
  if (typeof value !== "object") return null;
  if (value.kind === "tuple" && value.elements.length > 1) return { fields: null, cells: value.elements };
  if (value.kind === "record" && value.fields.every(isField)) return { fields: value.fields, cells: value.values };
  return null;
}

/** Returns the rows as one product, or as one product for each string in some column; null if neither works. */
function productsOf(group: Rows): readonly Rows[] | null {
  if (isProduct(group.rows)) return [group];
  for (let column = 0; column < group.rows[0].length; column++) {
    const parts = new Map<Value, (readonly Value[])[]>();
    for (const row of group.rows) parts.set(row[column], [...(parts.get(row[column]) ?? []), row]);
    const isString = [...parts.keys()].every((v) => typeof v === "string");
    if (isString && [...parts.values()].every(isProduct))
      return [...parts.values()].map((rows) => ({ fields: group.fields, rows }));
  }
  return null;
}

/** Whether the rows, which are distinct, are all combinations of their columns' values. */
const isProduct = (rows: readonly (readonly Value[])[]): boolean =>
  rows.length === columnsOf(rows).reduce((n, column) => n * column.size, 1);

/** Returns the distinct values of each column, keyed by their text. */
const columnsOf = (rows: readonly (readonly Value[])[]): readonly ReadonlyMap<string, Value>[] =>
  rows[0].map((_, i) => new Map(rows.map((row) => [printValue(row[i]), row[i]])));

function product({ fields, rows }: Rows, words: Vocabulary): Expr {
  const factors = columnsOf(rows).map((column) => valueExpr(makeSet(column.values()), words));
  if (fields === null) return { kind: "product", factors, span };
  return { kind: "record-set", fields: fields.map((name, i) => ({ name, value: factors[i] })), span };
}
