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
    const place = entry === null || sequenceVariables(problem).has(variable) ? null : entry;
    const misfits = place === null ? misfitsOf(value, logged) : misfitsOf(place.value, logged, [place.key]);
    return misfits.map((m) => ({ ...m, variable, name }));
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

function fitsArguments(logged: Json, { arguments: given }: ActionLabel): boolean {
  if (logged === null) return true;
  if (isList(logged))
    return logged.length <= given.length && logged.every((item, i) => misfitsOf(given[i].value, item).length === 0);
  if (typeof logged !== "object") return given.length > 0 && misfitsOf(given[0].value, logged).length === 0;
  return Object.entries(logged).every(([name, item]) => {
    const argument = given.find((g) => g.name === name);
    return argument !== undefined && misfitsOf(argument.value, item).length === 0;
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
