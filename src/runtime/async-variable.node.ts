import { AsyncLocalStorage } from "node:async_hooks";

/** A variable whose value follows asynchronous work: concurrent runs each see their own. */
export interface AsyncVariable<T> {
  /** Returns undefined outside `run`. */
  getStore(): T | undefined;
  run<R>(value: T, work: () => R): R;
}

/** Returns a new variable. It costs nothing until its first `run`. */
export function asyncVariable<T>(): AsyncVariable<T> {
  return new AsyncLocalStorage<T>();
}
