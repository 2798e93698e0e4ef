// Matches one log line against a step of the spec: its action, its arguments and the values of its variables. A
// "misfit" is a location whose value differs from the logged one. Whatever a line leaves out matches anything.
import { ownValue } from "../../base/own-value.ts";
import type { Problem } from "../../core/ir/ir.ts";
import { actionsOf, isList, type Json, type LogLine, type Misfit, misfitsOf, textOf } from "../../core/log/index.ts";
import type { ActionLabel } from "../../core/trace/index.ts";
import { domainList, isFunction, rangeList, type Value } from "../../core/value/index.ts";
import { sequenceVariables } from "./sequence-variables.ts";

/** A part of a state that contradicts a log line. */
export interface StateMisfit extends Misfit {
  readonly variable: number;
  readonly name: string; // of the variable
}

/** Returns the parts of a state that contradict a log line. If the line names a process, a variable that is a function
 *  of processes is compared at that process only. A sequence is compared whole, even if the process is one of its
 *  indices. */
export function misfitsOfState(problem: Problem, values: readonly Value[], line: LogLine): readonly StateMisfit[] {
  return problem.program.variables.flatMap(({ id: variable, name }) => {
    const logged = ownValue(line.values, name);
    if (logged === undefined) return [];
    const value = values[variable];
    const entry = entryOfProcess(value, line.process);
    const isComparedWhole = entry === null || sequenceVariables(problem).has(variable);
    const misfits = isComparedWhole ? misfitsOf(value, logged) : misfitsOf(entry.value, logged, [entry.key]);
    return misfits.map((misfit) => ({ ...misfit, variable, name }));
  });
}

/** Whether a step has the action and the arguments that a line names. */
export function fitsLabel(line: LogLine, action: ActionLabel): boolean {
  return isNamed(line, action) && fitsArguments(line.arguments, action);
}

/** Whether the action has a name that the line allows. `M!Send` is also called `Send`. */
export function isNamed(line: Pick<LogLine, "action">, { name }: Pick<ActionLabel, "name">): boolean {
  const names = actionsOf(line);
  return names.length === 0 || names.includes(name) || names.includes(name.slice(name.lastIndexOf("!") + 1));
}

/** A line may give the arguments as a list by position, as an object by name, or as a scalar for the first one. */
function fitsArguments(logged: Json, { arguments: actual }: ActionLabel): boolean {
  const fits = (value: Value, item: Json): boolean => misfitsOf(value, item).length === 0;
  if (logged === null) return true;
  if (isList(logged)) return logged.length <= actual.length && logged.every((item, i) => fits(actual[i].value, item));
  if (typeof logged !== "object") return actual.length > 0 && fits(actual[0].value, logged);
  return Object.entries(logged).every(([name, item]) => {
    const argument = actual.find((candidate) => candidate.name === name);
    return argument !== undefined && fits(argument.value, item);
  });
}

/** Whether a value is the process that a line names. Loggers write numeric ids with or without quotes. */
export function isProcess(value: Value | undefined, process: Json): boolean {
  if (value === undefined) return false;
  return typeof value === "object" ? misfitsOf(value, process).length === 0 : String(value) === textOf(process);
}

/** Returns a function's entry for the process; null if the value is not a function with that process in its domain. */
function entryOfProcess(value: Value, process: Json): { readonly key: Value; readonly value: Value } | null {
  if (process === null || typeof value !== "object" || !isFunction(value)) return null;
  const i = domainList(value).findIndex((key) => isProcess(key, process));
  return i < 0 ? null : { key: domainList(value)[i], value: rangeList(value)[i] };
}
