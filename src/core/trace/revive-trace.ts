import { revive } from "../value/revive.ts";
import type { ActionLabel, Trace } from "./trace.ts";

/**
 * Rebuilds a trace from a structured clone that another thread has sent. Cloning loses the classes of values and the
 * identity of model values, so each value is constructed again.
 */
export function reviveTrace(copy: Trace): Trace {
  return {
    ...copy,
    states: copy.states.map(({ values, action, witnesses }) => ({
      values: values.map(revive),
      action: reviveAction(action),
      ...(witnesses && { witnesses: witnesses.map(revive) }),
    })),
    ...(copy.back === undefined ? {} : { back: reviveAction(copy.back) }),
  };
}

function reviveAction(copy: ActionLabel | null): ActionLabel | null {
  return copy && { ...copy, arguments: copy.arguments.map((a) => ({ ...a, value: revive(a.value) })) };
}
