/** Indices into the shared memory: the current number of granted threads, and its maximum so far. */
const word = { now: 0, max: 1 } as const;

/** The grant of a cancelled task, which lets all its threads run to their end. */
const cancelled = 2 ** 30;

/** The threads that a scheduler lets one task use. All threads of the task can read it. It changes with the load, so it
 *  may decide the speed of the task, but never its counted work. */
export class ThreadGrant {
  readonly memory: Int32Array;

  constructor(memory: Int32Array = new Int32Array(new SharedArrayBuffer(2 * Int32Array.BYTES_PER_ELEMENT))) {
    this.memory = memory;
  }

  /** Grants this many threads. If that is more than before, it wakes the threads that wait in `admits`. */
  set(threads: number): void {
    if (threads > this.most) Atomics.store(this.memory, word.max, threads);
    if (Atomics.exchange(this.memory, word.now, threads) < threads) Atomics.notify(this.memory, word.now);
  }

  /** Asks the task to end. */
  cancel(): void {
    Atomics.store(this.memory, word.now, cancelled);
    Atomics.notify(this.memory, word.now);
  }

  get isCancelled(): boolean {
    return Atomics.load(this.memory, word.now) === cancelled;
  }

  /** The largest grant so far, which is the number of threads that are worth starting. */
  get most(): number {
    return Atomics.load(this.memory, word.max);
  }

  /** The threads that are granted at the moment. */
  get now(): number {
    return Atomics.load(this.memory, word.now);
  }

  /**
   * Returns whether thread number `thread` may work. If not, it first blocks until the grant changes or the time is up.
   */
  admits(thread: number, milliseconds = Infinity): boolean {
    const threads = Atomics.load(this.memory, word.now);
    if (thread >= threads) Atomics.wait(this.memory, word.now, threads, milliseconds);
    return thread < Atomics.load(this.memory, word.now);
  }
}

let grantOfWorker: ThreadGrant | undefined;

/** Returns the grant of the task that this worker runs; undefined in any other thread. */
export const threadGrant = (): ThreadGrant | undefined => grantOfWorker;

/** Sets the grant that `threadGrant` returns. A worker calls it at the start of each task. */
export function adoptGrant(grant: ThreadGrant): void {
  grantOfWorker = grant;
}
