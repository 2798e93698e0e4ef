import type { AsyncVariable } from "./async-variable.node.ts";

/** Browsers have no asynchronous context, so the variable is never set. */
export function asyncVariable<T>(): AsyncVariable<T> {
  return { getStore: () => undefined, run: (_value, work) => work() };
}
