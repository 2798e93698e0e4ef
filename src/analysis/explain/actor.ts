// Attributes the steps of a trace to processes, for the explanations of races and starvation. It relies on the PlusCal
// convention that the variable `pc` holds the program counter of each process.
import type { Trace } from "../../core/trace/index.ts";
import { domainList, equalValues, isFunction, printValue, type Value, valueAt } from "../../core/value/index.ts";

/** Returns the process that takes the step to state `index`, as TLA+ text, or null. The index after the last state is
 *  the step back to the loop. TLA+ has no processes, so this is a heuristic: the only key at which `pc` changes, or
 *  else the action's first argument that is a name or a number. */
export function actorOf(trace: Trace, index: number): string | null {
  const { variables, states, loop = 0, back = null } = trace;
  const { action, values } = states[index] ?? { ...states[loop], action: back };
  const pc = variables.indexOf("pc");
  const counterIn = (state: readonly Value[], id: Value): Value => valueAt(state[pc], [id]) ?? false;
  const moved = processIds(trace).filter(
    (id) => !equalValues(counterIn(states[index - 1].values, id), counterIn(values, id)),
  );
  const actor = moved.length === 1 ? moved[0] : action?.arguments.find(({ value }) => isProcessId(value))?.value;
  return actor === undefined ? null : printValue(actor);
}

/** Whether the step to state `index` changes a scalar `pc`, and so belongs to the only sequential process. */
export function movesSingleCounter({ variables, states }: Trace, index: number): boolean {
  const pc = variables.indexOf("pc");
  if (pc < 0) return false;
  const before = states[index - 1].values[pc];
  const after = states[index].values[pc];
  return !isFunction(before) && !equalValues(before, after);
}

/** Returns the domain of `pc`; empty if the spec has no such function. */
export function processIds({ variables, states }: Trace): readonly Value[] {
  const pc: Value | undefined = states[0].values[variables.indexOf("pc")];
  return pc !== undefined && isFunction(pc) ? domainList(pc) : [];
}

/** Whether a value can identify a process: a model value, a string or a number. */
const isProcessId = (value: Value): boolean =>
  typeof value === "object" ? value.kind === "model" : typeof value !== "boolean";
