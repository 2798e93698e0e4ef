import { checkpoint, every, spendSeconds, tuning } from "../runtime/index.ts";

/** Charges the calling task for a solver that cannot count its work as it goes, such as Z3. A query runs in growing
 *  slices. A long slice is charged in advance, so that other tasks need not wait for it; its unused part is credited to
 *  later slices. */
export class Slices {
  readonly #isCheckpointDue = every();
  readonly #growth: number;
  #credit = 0;

  /** `growth`: the ratio of two consecutive slices. */
  constructor(growth: number = tuning.z3.growth) {
    this.#growth = growth;
  }

  /** Returns the work seconds for slice number `index` of a query, counted from 0; at most `left`. */
  async begin(index: number, left: number, signal: AbortSignal | undefined): Promise<number> {
    const seconds = Math.min(left, tuning.z3.firstSlice * this.#growth ** index);
    if (index > 0) this.#pay(seconds);
    if (this.#isCheckpointDue()) await checkpoint(signal);
    return seconds;
  }

  /** Records that the slice took `seconds` of work. */
  end(seconds: number): void {
    this.#pay(seconds);
    this.#credit -= seconds;
  }

  #pay(seconds: number): void {
    spendSeconds(Math.max(0, seconds - this.#credit));
    this.#credit = Math.max(this.#credit, seconds);
  }
}
