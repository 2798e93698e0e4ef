// Walks and interpreted invariants evaluate states that the search may never reach, and one of them may take forever. But
// a constant is computed where an evaluator first needs it, and may honestly be costly. So the limit starts small, and
// doubles while it stays within the work that the search has really needed.
import { affordableWork, finishesWithin, ticksPerSecond, tuning } from "../../../runtime/index.ts";

export class SpeculationLimit {
  readonly #worked: () => number;
  readonly #max: number;
  #seconds: number = tuning.budgets.speculation;
  #wasted = 0;

  /** `worked` returns the work of both searches so far. */
  constructor(worked: () => number, memoryBytes: number) {
    this.#worked = worked;
    this.#max = affordableWork(memoryBytes, tuning.budgets.maxSpeculation);
  }

  /** Runs an evaluation, perhaps several times. Returns whether it has finished. */
  run(evaluate: () => void): boolean {
    while (!finishesWithin(this.#seconds * ticksPerSecond, evaluate)) {
      this.#wasted += this.#seconds;
      // the last limit may be less than the work so far, and the next one twice that
      if (this.#seconds >= Math.min(this.#max, this.#worked() - this.#wasted)) return false;
      this.#seconds = Math.min(this.#max, 2 * this.#seconds);
    }
    return true;
  }
}
