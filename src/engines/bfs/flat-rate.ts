import { muteWork, spendSeconds, ticksPerSecond } from "../../runtime/index.ts";

/** Charges a parallel search by the state. Timing decides which thread expands a state and what its caches hold, so the
 *  counted work of a thread varies from run to run; the number of states in a level does not. */
export class FlatRate {
  readonly #ticksPerState: number;
  #paid: number;

  /** `paid`: states that were expanded, and counted as usual, before. */
  constructor(secondsPerState: number, paid: number) {
    this.#ticksPerState = Math.ceil(secondsPerState * ticksPerSecond);
    this.#paid = paid;
  }

  /** Charges for all states up to this total. The sum does not depend on the totals in between. */
  chargeUpTo(states: number): void {
    if (states <= this.#paid) return;
    spendSeconds(((states - this.#paid) * this.#ticksPerState) / ticksPerSecond);
    this.#paid = states;
  }

  /** Runs one more pass over all states, at their price. */
  async pass<T>(work: () => Promise<T>): Promise<T> {
    this.chargeUpTo(2 * this.#paid);
    const unmute = muteWork();
    return work().finally(unmute);
  }
}
