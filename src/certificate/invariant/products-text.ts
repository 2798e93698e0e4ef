import { makeSet } from "../../core/value/construct.ts";
import { printValue } from "../../core/value/print.ts";
import type { Value } from "../../core/value/value.ts";
import { isFieldName, listText, type Names, valueText } from "../../transforms/text/value-text.ts";

/** Tuples of one length, or records of the same fields, as rows. */
interface Rows {
  readonly fields: readonly string[] | null;
  readonly rows: readonly (readonly Value[])[];
}

/**
 * Prints a set of tuples and records as a union of products, as in
 * `[rm : RM, type : {"Prepared"}] \union (Node \X Node)`.
 * Returns null if it is not a union of a few products, or if listing its elements is shorter.
 */
export function productsText(values: readonly Value[], names: Names): string | null {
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
  const texts = products.flatMap((list) => (list ?? []).map((rows) => productText(rows, names)));
  if (others.length > 0) texts.push(listText(others.map((v) => valueText(v, names))));
  const text = texts.length === 1 ? texts[0] : `(${texts.join(" \\union ")})`;
  const listed = listText(values.map((v) => valueText(v, names)));
  return text.length < listed.length ? text : null;
}

function rowOf(value: Value): { readonly fields: readonly string[] | null; readonly cells: readonly Value[] } | null {
  if (typeof value !== "object") return null;
  if (value.kind === "tuple" && value.elements.length > 1) return { fields: null, cells: value.elements };
  if (value.kind === "record" && value.fields.every(isFieldName)) return { fields: value.fields, cells: value.values };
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

function productText({ fields, rows }: Rows, names: Names): string {
  const columns = columnsOf(rows).map((column) => {
    const set = makeSet(column.values());
    return names(set, "scalar") ?? valueText(set, names);
  });
  return fields === null
    ? `(${columns.join(" \\X ")})`
    : `[${fields.map((f, i) => `${f} : ${columns[i]}`).join(", ")}]`;
}
