import { workwatch } from "./budget.ts";
import { nextTurn } from "./next-turn.ts";
import { currentAccount } from "./work.ts";

/** An epoch is a millisecond of counted work. */
export const epochsOf = (workSeconds: number): number => Math.floor(workSeconds * 1000);

/** The epoch of a thread that is not running, so that no thread waits for it. */
const absent = 2 ** 31 - 1;

/** Milliseconds that a waiting thread blocks before it yields to the event loop. */
const maxBlockMilliseconds = 2;

/** Returns the shared clocks of `threads` threads. At first only thread 0 is running. */
export const newClocks = (threads: number): Int32Array =>
  new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT * threads)).fill(absent, 1);

/**
 * Keeps threads in step, so that they can exchange data deterministically (delayed clause exchange: Nabeshima and
 * Inoue, SAT'20). Each thread has one `Lockstep`, and a clock in shared memory that counts its work in epochs.
 *
 * A thread stamps its output with `now`, and reads exactly those outputs of the others whose stamp is below `horizon`.
 * So its input depends on counted work, not on timing. The thread that is furthest behind never waits.
 */
export class Lockstep {
  readonly thread: number;
  readonly threads: number;
  /** Every other thread has reached this epoch. */
  horizon = 0;
  readonly #clocks: Int32Array;
  readonly #start: number;
  readonly #workSeconds = workwatch();
  readonly #observers = currentAccount().observers;

  /** Publishes the work of the calling task until `dispose`. */
  constructor(clocks: Int32Array, thread: number) {
    this.thread = thread;
    this.threads = clocks.length;
    this.#clocks = clocks;
    this.#start = Atomics.load(clocks, thread);
    this.#observers.add(this.#publish);
  }

  now(): number {
    return this.#start + epochsOf(this.#workSeconds());
  }

  /** Sets the clock of a thread before it starts or, without an epoch, after it has ended. */
  set(thread: number, epoch: number = absent): void {
    Atomics.store(this.#clocks, thread, epoch);
    Atomics.notify(this.#clocks, thread);
  }

  /** Waits until no thread is more than `lag` work seconds behind, and moves the horizon there. Returns false if
   *  `isOver` ended the wait; it is called any number of times, so it must not count work. */
  async advance(lag: number, isOver: () => Promise<boolean>): Promise<boolean> {
    const horizon = this.now() - epochsOf(lag);
    if (horizon <= this.horizon) return true;
    this.#publish();
    for (let thread = 0; thread < this.threads; thread++) {
      const epochOf = (): number => Atomics.load(this.#clocks, thread);
      for (let epoch = epochOf(); epoch < horizon; epoch = epochOf()) {
        Atomics.wait(this.#clocks, thread, epoch, maxBlockMilliseconds);
        await nextTurn(); // not a checkpoint, because the number of these waits depends on timing
        if (await isOver()) return false;
      }
    }
    this.horizon = horizon;
    return true;
  }

  dispose(): void {
    this.#observers.delete(this.#publish);
  }

  readonly #publish = (): void => this.set(this.thread, this.now());
}
