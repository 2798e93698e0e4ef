import { revive } from "../value/revive.ts";
import type { ActionLabel, Trace } from "./trace.ts";

/** The trace again, from a copy that has come from another thread. */
export function reviveTrace(copy: Trace): Trace {
  return {
    ...copy,
    states: copy.states.map(({ values, action, witnesses }) => ({
      values: values.map(revive),
      action: label(action),
      ...(witnesses && { witnesses: witnesses.map(revive) }),
    })),
    ...(copy.back === undefined ? {} : { back: label(copy.back) }),
  };
}

function label(copy: ActionLabel | null): ActionLabel | null {
  return copy && { ...copy, arguments: copy.arguments.map((a) => ({ ...a, value: revive(a.value) })) };
}
