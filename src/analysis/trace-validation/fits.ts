import type { Problem } from "../../core/ir/ir.ts";
import { actionsOf, isList, type Json, type LogLine, type Misfit, misfitsOf } from "../../core/log/index.ts";
import type { ActionLabel } from "../../core/trace/index.ts";
import { domainList, equalValues, isFunction, rangeList, type Value } from "../../core/value/index.ts";

/** A place of a state that is not as a line says. */
export interface StateMisfit extends Misfit {
  readonly variable: number;
  readonly name: string; // of the variable
}

/** Where a state is not as a line says. With a process, a variable that is a function of processes is looked at for this
 *  one. */
export function misfitsOfState(
  { program }: Pick<Problem, "program">,
  values: readonly Value[],
  line: LogLine,
): readonly StateMisfit[] {
  return program.variables.flatMap(({ name }, variable) => {
    const said = line.values[name];
    if (said === undefined) return [];
    const value = values[variable];
    const place = placeOf(value, line.process);
    const misfits = place === null ? misfitsOf(value, said) : misfitsOf(place.value, said, [place.key]);
    return misfits.map((m) => ({ ...m, variable, name }));
  });
}

/** Whether a step is the one that a line names: its action, with the arguments, taken by the process. A process that is
 *  given has to be among the arguments that are processes. */
export function fitsLabel(values: readonly Value[], line: LogLine, action: ActionLabel): boolean {
  return isNamed(line, action) && fitsArguments(line.arguments, action) && isTakenBy(line.process, values, action);
}

/** Whether the action has a name that the line allows. `M!Send` is also called `Send`. */
export function isNamed(line: Pick<LogLine, "action">, { name }: Pick<ActionLabel, "name">): boolean {
  const names = actionsOf(line);
  return names.length === 0 || names.includes(name) || names.includes(name.slice(name.lastIndexOf("!") + 1));
}

function fitsArguments(said: Json, { arguments: given }: ActionLabel): boolean {
  if (said === null) return true;
  if (isList(said))
    return said.length <= given.length && said.every((one, i) => misfitsOf(given[i].value, one).length === 0);
  if (typeof said !== "object") return given.length > 0 && misfitsOf(given[0].value, said).length === 0;
  return Object.entries(said).every(([name, one]) => {
    const argument = given.find((g) => g.name === name);
    return argument !== undefined && misfitsOf(argument.value, one).length === 0;
  });
}

function isTakenBy(process: Json, values: readonly Value[], { arguments: given }: ActionLabel): boolean {
  if (process === null) return true;
  const isKnown = values.some((v) => isKey(v, process));
  const isProcess = (argument: Value): boolean =>
    values.some((v) => isKeyOf(v, argument) && (isKnown ? isKey(v, process) : isLike(argument, process)));
  const processes = given.map((g) => g.value).filter(isProcess);
  return processes.length === 0 || processes.some((p) => misfitsOf(p, process).length === 0);
}

/** Whether the spec tells nothing of a process, but has others that take the step: then a line about it says nothing. */
export function isOfStranger(values: readonly Value[], line: LogLine, action: ActionLabel): boolean {
  const { process } = line;
  return isNamed(line, action) && !values.some((v) => isKey(v, process)) && !isTakenBy(process, values, action);
}

/** Whether a value could be what a line calls a process. */
function isLike(argument: Value, process: Json): boolean {
  const isName = typeof argument === "string" || (typeof argument === "object" && argument.kind === "model");
  return isName ? typeof process === "string" : typeof argument === typeof process;
}

/** The value that a function has for the process; null for anything that is not a function of processes. */
function placeOf(value: Value, process: Json): { readonly key: Value; readonly value: Value } | null {
  if (process === null || typeof value !== "object" || !isFunction(value)) return null;
  const i = domainList(value).findIndex((key) => misfitsOf(key, process).length === 0);
  return i < 0 ? null : { key: domainList(value)[i], value: rangeList(value)[i] };
}

function isKey(value: Value, process: Json): boolean {
  return placeOf(value, process) !== null;
}

function isKeyOf(value: Value, key: Value): boolean {
  return typeof value === "object" && isFunction(value) && domainList(value).some((k) => equalValues(k, key));
}
