import { linkedSignal } from "../runtime/index.ts";
import type { Run } from "./options.ts";

/** Time for a question that is only good to have. */
export interface ShareOfRun {
  readonly seconds: number;
  /** Aborted when the time is over, or the run is ended. */
  readonly signal: AbortSignal;
  /** Whether it is over. The signal only says so after a pause of the thread. */
  readonly isOver: () => boolean;
}

/** So many seconds from now on; with a time limit, a quarter of what is left of the run at most. */
export function shareOfRun(run: Pick<Run, "signal" | "left">, most: number): ShareOfRun {
  const seconds = Math.min(most, (run.left() ?? Infinity) / 4);
  const end = performance.now() + seconds * 1000;
  return {
    seconds,
    signal: linkedSignal(run.signal, AbortSignal.timeout(Math.ceil(seconds * 1000))),
    isOver: () => run.signal.aborted || performance.now() > end,
  };
}
