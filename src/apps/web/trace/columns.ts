// Decides which variables of a trace are shown as tables with one column for each key.
import type { Trace } from "../../../core/trace/index.ts";
import { domainList, isFunction, printValue, type Value, valueAt } from "../../../core/value/index.ts";
import { nameOf } from "./step-title.ts";

/** Variables whose values are functions over the same keys in all states: a table with one column for each key. */
export interface Columns {
  readonly keys: readonly Value[];
  /** Indexes into the trace's variables, one for each row. */
  readonly variables: readonly number[];
  /** The members of `variables` that are not functions, because only one PlusCal process declares them. */
  readonly whole?: readonly number[];
}

/** The keys that select the cell of a variable in the column of `key`. */
export const pathOf = ({ whole }: Columns, variable: number, key: Value): readonly Value[] =>
  whole?.includes(variable) ? [] : [key];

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
    const hasFixedDomain = id !== "" && values.every((value, i) => value === values[i - 1] || domainId(value) === id);
    if (!hasFixedDomain) continue;
    const group = groups.get(id) ?? { keys: keysOf(values[0]), variables: [] };
    groups.set(id, group);
    group.variables.push(variable);
  }
  return [...groups.values()].sort((a, b) => b.variables.length - a.variables.length);
}

/** Whether every column of a table is a process. */
export const isPerProcess = ({ keys }: Columns, processes: readonly string[]): boolean =>
  keys.every((key) => processes.includes(nameOf(key)));

/** Decides which variables are shown in tables. Each kind of PlusCal process gets a table, with `pc` above its
 *  `locals`. The other groups of functions get one if it helps the reader. */
export function layoutVariables(trace: Trace, processes: readonly string[], locals: Locals = []): VariableLayout {
  const groups = columnsOf(trace);
  const perProcess = processTables(trace, groups, locals);
  const isUnplaced = (variable: number): boolean => !perProcess.some(({ variables }) => variables.includes(variable));
  const rest = groups
    .map((group) => ({ ...group, variables: group.variables.filter(isUnplaced) }))
    .filter((group) => group.variables.length > 0 && deservesTable(group, trace, processes));
  const tables = [...perProcess, ...rest];
  const inTables = new Set(tables.flatMap(({ variables }) => variables));
  return { tables, others: [...trace.variables.keys()].filter((variable) => !inTables.has(variable)) };
}

/** A table helps if it is indexed by processes. Otherwise it needs several columns, and either several rows or records
 *  under keys such as model values. */
function deservesTable(group: Columns, { states }: Trace, processes: readonly string[]): boolean {
  const { keys, variables } = group;
  if (isPerProcess(group, processes)) return true;
  if (keys.length <= 1) return false;
  if (variables.length > 1) return true;
  const firstCell = valueAt(states[0].values[variables[0]], keys.slice(0, 1));
  return typeof keys[0] === "object" && typeof firstCell === "object" && firstCell.kind === "record";
}

/** For each key of `pc`, the variables that its process declares. */
type Locals = readonly (readonly string[])[];

/** One table for the processes that declare the same variables. All other functions over the domain of `pc`, such as
 *  `stack`, have a row in each. */
function processTables({ variables: names }: Trace, groups: readonly Columns[], locals: Locals): readonly Columns[] {
  const pc = names.indexOf("pc");
  const pcGroup = groups.find(({ variables }) => variables.includes(pc));
  if (pcGroup === undefined || pcGroup.keys.length !== locals.length) return [];
  // the kind of a process is the list of the variables that it declares
  const kinds = new Set(locals.map((declared) => declared.join()));
  return [...kinds].map((kind) => {
    const keys = pcGroup.keys.filter((_, i) => locals[i].join() === kind);
    const declared = (locals.find((entry) => entry.join() === kind) ?? []).map((name) => names.indexOf(name));
    const indexedByKeys = groups.find((group) => idOfKeys(group.keys) === idOfKeys(keys))?.variables ?? [];
    const variables = [...new Set([pc, ...declared, ...pcGroup.variables])];
    const whole = declared.filter((variable) => keys.length === 1 && !indexedByKeys.includes(variable));
    return { keys, variables, whole };
  });
}

/** Returns the domain of a function that is small enough for a table, and no keys for any other value. */
const keysOf = (value: Value): readonly Value[] =>
  isFunction(value) && domainList(value).length <= maxColumns ? domainList(value) : [];

const idOfKeys = (keys: readonly Value[]): string => keys.map(printValue).join("\n");

/** A text that is equal for equal domains; empty if the value cannot be a row of a table. */
const domainId = (value: Value): string => idOfKeys(keysOf(value));
