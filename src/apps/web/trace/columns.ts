import type { Trace } from "../../../core/trace/index.ts";
import { domainList, isFunction, printValue, type Value } from "../../../core/value/index.ts";
import { nameOf } from "./step-title.ts";

/** Variables whose values are functions over the same keys in all states: a table with one column for each key. */
export interface Columns {
  readonly keys: readonly Value[];
  readonly variables: readonly number[];
}

/** The variables on the screen: those in tables, and those with a row of their own. */
export interface VariableLayout {
  readonly tables: readonly Columns[];
  readonly others: readonly number[];
}

const maxColumns = 16;

/** Groups the functions with a small, constant domain by that domain, the largest group first. */
export function columnsOf({ variables, states }: Trace): readonly Columns[] {
  const groups = new Map<string, Columns & { readonly variables: number[] }>();
  for (const variable of variables.keys()) {
    const values = states.map((state) => state.values[variable]);
    const id = domainId(values[0]);
    if (id === "" || !values.every((value, i) => value === values[i - 1] || domainId(value) === id)) continue;
    const group = groups.get(id) ?? { keys: keysOf(values[0]), variables: [] };
    groups.set(id, group);
    group.variables.push(variable);
  }
  return [...groups.values()].sort((a, b) => b.variables.length - a.variables.length);
}

export const isPerProcess = ({ keys }: Columns, processes: readonly string[]): boolean =>
  keys.every((key) => processes.includes(nameOf(key)));

/** A group becomes a table if it is indexed by processes, or has several rows and columns. */
export function layoutVariables(trace: Trace, processes: readonly string[]): VariableLayout {
  const tables = columnsOf(trace).filter(
    (group) => isPerProcess(group, processes) || (group.variables.length > 1 && group.keys.length > 1),
  );
  const inTables = new Set(tables.flatMap(({ variables }) => variables));
  return { tables, others: [...trace.variables.keys()].filter((variable) => !inTables.has(variable)) };
}

const keysOf = (value: Value): readonly Value[] =>
  isFunction(value) && domainList(value).length <= maxColumns ? domainList(value) : [];

const domainId = (value: Value): string => keysOf(value).map(printValue).join("\n");
