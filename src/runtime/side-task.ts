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
  const worked = workwatch();
  let spent = 0;
  let result: Promise<T> | undefined;
  let wake = (): void => {};
  const running = runInline<never>(
    async (_, own) => {
      const computed = compute(own);
      await Promise.allSettled([computed]);
      result = computed;
    },
    {
      emit: () => {},
      worked: (seconds) => {
        spent = seconds;
        wake();
      },
      ended: () => wake(),
    },
    signal,
  );
  return {
    async advance() {
      const main = worked() - spent;
      if (result === undefined && main >= delay && main * share > spent)
        await new Promise<void>((resolve) => {
          wake = resolve;
          running.allow(main * share);
        });
      return result;
    },
    stop: running.stop,
  };
}
