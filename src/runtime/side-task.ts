import { workwatch } from "./budget.ts";
import { runInline } from "./run-inline.ts";

/** An optional computation that is interleaved with the task that created it. */
export interface SideTask<T> {
  /** Runs it until it has used its share. Returns its result, or undefined if it is unfinished. Rethrows its errors. */
  readonly advance: () => Promise<T | undefined>;
  /** Must be called at the end, so that it releases its solvers. */
  readonly stop: () => Promise<void>;
}

/** Returns a coroutine that gets `share` of the work that the caller does from now on. It starts only once the caller
 *  has done `delay` work seconds, and overshoots by the work between two checkpoints. */
export function sideTask<T>(
  compute: (signal: AbortSignal) => Promise<T>,
  { share, delay }: { readonly share: number; readonly delay: number },
  signal: AbortSignal,
): SideTask<T> {
  const totalWork = workwatch(); // includes the side task's work
  let sideWork = 0;
  let result: Promise<T> | undefined; // set once the computation has settled
  let wake = (): void => {}; // resumes `advance`
  const running = runInline<never>(
    async (_emit, taskSignal) => {
      const computed = compute(taskSignal);
      await Promise.allSettled([computed]); // the body must not reject, so an error is left in `result`
      result = computed;
    },
    {
      emit: () => {},
      worked: (seconds) => {
        sideWork = seconds;
        wake();
      },
      ended: () => wake(),
    },
    signal,
  );
  return {
    async advance() {
      const mainWork = totalWork() - sideWork;
      const allowance = mainWork * share;
      if (result === undefined && mainWork >= delay && allowance > sideWork)
        await new Promise<void>((resolve) => {
          wake = resolve;
          running.allow(allowance);
        });
      return result;
    },
    stop: running.stop,
  };
}
