import { sharedBuffer } from "../../../shared/states/shared-buffer.ts";

const slotWords = 3;
const maxProbes = 8;

/**
 * The fingerprints of a round's candidates, each with a batch that has it; all threads share the table. It only saves
 * work: if it is crowded, or two threads race, it admits a duplicate, which the commit drops.
 *
 * A slot holds the two words of a fingerprint, and then the index of the batch plus 1, which is written last.
 */
export class CandidateTable {
  readonly memory: Int32Array;
  readonly #mask: number;

  /** Returns an empty table with at least `minSlots` slots. */
  static withSlots(minSlots: number): CandidateTable {
    const slots = 2 ** Math.ceil(Math.log2(Math.max(1, minSlots)));
    return new CandidateTable(new Int32Array(sharedBuffer(4 * slotWords * slots)));
  }

  constructor(memory: Int32Array) {
    this.memory = memory;
    this.#mask = memory.length / slotWords - 1;
  }

  /** Records that `batch` has this candidate. Returns false only if that batch or an earlier one already has it. */
  add(first: number, high: number, batch: number): boolean {
    const slots = this.memory;
    const low = first === 0 ? 1 : first; // as in `FingerprintSet`
    for (let probe = 0; probe < maxProbes; probe++) {
      const at = slotWords * ((low + probe) & this.#mask);
      const seen = slots[at] || Atomics.compareExchange(slots, at, 0, low);
      if (seen === 0) slots[at + 1] = high;
      else {
        if (seen !== low) continue;
        const owner = Atomics.load(slots, at + 2) - 1;
        if (owner < 0) return true;
        if (slots[at + 1] !== high) continue;
        if (owner <= batch) return false;
      }
      Atomics.store(slots, at + 2, batch + 1);
      return true;
    }
    return true;
  }

  /** Precondition: no other thread uses the table meanwhile. */
  clear(): void {
    this.memory.fill(0);
  }
}
