import { checkpoint, every, spendSeconds, tuning } from "../runtime/index.ts";

/** Z3 repeats some work in each slice, so slices grow quickly. */
const sliceGrowth = 3;

/** Charges the calling task for a solver that cannot count its work as it goes, such as Z3. A query runs in growing
 *  slices. A long slice is charged in advance, so that other tasks need not wait for it; its unused part is credited to
 *  later slices. */
export class Slices {
  readonly #isCheckpointDue = every();
  readonly #growth: number;
  /** The work seconds that were charged but are not used yet. */
  #credit = 0;

  /** `growth` is the ratio of the lengths of two consecutive slices. */
  constructor(growth: number = sliceGrowth) {
    this.#growth = growth;
  }

  /** Returns the work seconds for slice number `index` of a query, counted from 0; at most `secondsLeft`. */
  async begin(index: number, secondsLeft: number, signal: AbortSignal | undefined): Promise<number> {
    const seconds = Math.min(secondsLeft, tuning.z3.firstSlice * this.#growth ** index);
    if (index > 0) this.#ensureCredit(seconds);
    if (this.#isCheckpointDue()) await checkpoint(signal);
    return seconds;
  }

  /** Records that the slice took `seconds` of work. */
  end(seconds: number): void {
    this.#ensureCredit(seconds);
    this.#credit -= seconds;
  }

  /** Charges as much as is needed for the credit to cover these seconds. */
  #ensureCredit(seconds: number): void {
    spendSeconds(Math.max(0, seconds - this.#credit));
    this.#credit = Math.max(this.#credit, seconds);
  }
}
