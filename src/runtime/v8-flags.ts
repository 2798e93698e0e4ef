/** The key under which the watchdog passes `delayedOptimization` to its worker, as environment data. */
export const v8FlagsKey = "talus.v8Flags";

/**
 * Makes V8 optimize later. Most runs last a second or two, and V8 would spend a third of that optimizing code that is
 * hardly used, including Z3's. Changing a flag invalidates Node's built-in code cache, so these are set after the worker
 * has booted. Versions after Node 20 have different budgets.
 */
export const delayedOptimization: string | undefined = process.versions.node.startsWith("20.")
  ? "--interrupt-budget=500000 --wasm-tiering-budget=50000000"
  : undefined;
