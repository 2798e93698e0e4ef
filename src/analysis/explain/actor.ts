import type { Trace } from "../../core/trace/index.ts";
import { domainList, equalValues, isFunction, printValue, type Value, valueAt } from "../../core/value/index.ts";

/** Returns the process that takes the step to state `index`, as TLA+ text, or null. The index after the last state is the
 *  step back to the loop. TLA+ has no processes, so this is a heuristic: the only key at which `pc` changes, or else the
 *  action's first argument that is a name or a number. */
export function actorOf(trace: Trace, index: number): string | null {
  const { variables, states, loop = 0, back = null } = trace;
  const { action, values } = states[index] ?? { ...states[loop], action: back };
  const pc = variables.indexOf("pc");
  const moved = processIds(trace).filter(
    (id) => !equalValues(valueAt(states[index - 1].values[pc], [id]) ?? false, valueAt(values[pc], [id]) ?? false),
  );
  const actor = moved.length === 1 ? moved[0] : action?.arguments.find(({ value }) => isAtom(value))?.value;
  return actor === undefined ? null : printValue(actor);
}

/** Whether the step to state `index` changes a scalar `pc`, and so belongs to the only sequential process. */
export function movesSingleCounter({ variables, states }: Trace, index: number): boolean {
  const pc = variables.indexOf("pc");
  if (pc < 0) return false;
  const [before, after] = [states[index - 1].values[pc], states[index].values[pc]];
  return !isFunction(before) && !equalValues(before, after);
}

/** Returns the domain of `pc`; empty if the spec has no such function. */
export function processIds({ variables, states }: Trace): readonly Value[] {
  const pc: Value | undefined = states[0].values[variables.indexOf("pc")];
  return pc !== undefined && isFunction(pc) ? domainList(pc) : [];
}

const isAtom = (value: Value): boolean =>
  typeof value === "object" ? value.kind === "model" : typeof value !== "boolean";
