// NOTE(call state): hot loops keep their caches and flags in module variables, one set per thread. A cache hit spends
// less work, and counted work decides schedules and answers. So this state is reset between the calls of a thread.
// `test/tidy/module-state.test.ts` lists the variables that need no reset.
import { currentAccount, switchTo } from "./work.ts";

const resets: (() => void)[] = [];
let runningCalls = 0;

/** Registers a function that restores a module's variables. Objects from earlier calls must stay usable afterwards. */
export function resetBetweenCalls(reset: () => void): void {
  resets.push(reset);
}

/** Runs a call, which ends when its result settles. Unless another call is running, it starts with the module state
 *  of a new thread. */
export function asCall<T>(run: () => T): T {
  if (runningCalls++ === 0) {
    for (const reset of resets) reset();
    switchTo(currentAccount()); // the next settlement is a whole quantum away
  }
  const end = (): void => void runningCalls--;
  let result: T | undefined;
  try {
    result = run();
    return result;
  } finally {
    if (result instanceof Promise) result.then(end, end);
    else end();
  }
}
