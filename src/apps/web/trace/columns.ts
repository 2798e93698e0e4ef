import type { Trace } from "../../../core/trace/index.ts";
import { domainList, isFunction, printValue, type Value } from "../../../core/value/index.ts";

/** Variables whose values are functions over the same keys in all states: a table with one column for each key. */
export interface Columns {
  /** TLA+ text. */
  readonly keys: readonly string[];
  readonly variables: readonly number[];
}

const mostColumns = 9;

/** The tables of a trace, that with most variables first, and the variables that have a line of their own. */
export function columnsOf({ variables, states }: Trace): {
  readonly tables: readonly Columns[];
  readonly others: readonly number[];
} {
  const byKeys = new Map<string, Columns & { readonly variables: number[] }>();
  for (const variable of variables.keys()) {
    const keys = keysInAll(states.map(({ values }) => values[variable]));
    const id = keys?.join("\n") ?? `${variable} alone`;
    const table = byKeys.get(id) ?? { keys: keys ?? [], variables: [] };
    byKeys.set(id, table);
    table.variables.push(variable);
  }
  const groups = [...byKeys.values()];
  const tables = groups.filter((group) => group.variables.length > 1);
  return {
    tables: tables.sort((a, b) => b.variables.length - a.variables.length),
    others: groups
      .filter((group) => group.variables.length === 1)
      .flatMap((group) => group.variables)
      .sort((a, b) => a - b),
  };
}

/** The keys that all of these values have as functions; null where they differ or are too many. */
function keysInAll(values: readonly Value[]): readonly string[] | null {
  const keys = keysOf(values[0]);
  if (keys === null || keys.length < 2 || keys.length > mostColumns) return null;
  const id = keys.join("\n");
  const isSame = (value: Value, i: number): boolean => value === values[i - 1] || keysOf(value)?.join("\n") === id;
  return values.every(isSame) ? keys : null;
}

const keysOf = (value: Value): readonly string[] | null =>
  isFunction(value) && domainList(value).length <= mostColumns ? domainList(value).map(printValue) : null;
