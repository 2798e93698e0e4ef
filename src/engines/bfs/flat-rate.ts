// Talus measures effort in counted work (ticks) instead of time, so that results do not depend on the machine's load.
import { muteWork, spendSeconds, ticksPerSecond } from "../../runtime/index.ts";

/**
 * Charges a parallel search a fixed amount of work per state. Timing decides which thread expands a state and what its
 * caches hold, so a thread's counted work varies between runs; the number of states in a level does not.
 */
export class FlatRate {
  readonly #ticksPerState: number;
  /** The number of states that have been charged. */
  #paid: number;

  /** `paid` is the number of states that were already expanded and charged as usual. */
  constructor(secondsPerState: number, paid: number) {
    this.#ticksPerState = Math.ceil(secondsPerState * ticksPerSecond);
    this.#paid = paid;
  }

  /** Charges for all states up to this total. The sum does not depend on the intermediate totals. */
  chargeUpTo(states: number): void {
    if (states <= this.#paid) return;
    spendSeconds(((states - this.#paid) * this.#ticksPerState) / ticksPerSecond);
    this.#paid = states;
  }

  /** Runs one more pass over all states, and charges it at the same rate. */
  async pass<T>(work: () => Promise<T>): Promise<T> {
    this.chargeUpTo(2 * this.#paid);
    // the pass is paid for, so the work inside it is not counted
    const unmute = muteWork();
    return work().finally(unmute);
  }
}
