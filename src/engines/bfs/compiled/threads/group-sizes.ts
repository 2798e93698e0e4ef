// The threads work on a *group* of batches between two barriers. Its size changes no result, and does not depend on timing.
import { tuning } from "../../../../runtime/index.ts";

/** Slots are multiples of this, which has room for their header. */
const unitBytes = 1024;

/** Sizes the groups and their slots by the batches before. */
export class GroupSizes {
  readonly #maxBytes: number;
  /** The bytes and the work of a large batch. */
  #bytes = 0;
  #seconds = 0;

  constructor(memoryBytes: number) {
    const { slotShare, maxSlotBytes } = tuning.compiled.memory;
    // the memory of the slots is a power of two
    this.#maxBytes = 2 ** Math.floor(Math.log2(Math.max(unitBytes, Math.min(maxSlotBytes, slotShare * memoryBytes))));
  }

  /** Returns the bytes of a slot in a group of this size. If the memory allows, a batch may be twice as large as expected. */
  slotBytesFor(size: number): number {
    const least = this.#slotBytes;
    return 2 * least * size <= this.#maxBytes ? 2 * least : least;
  }

  get #slotBytes(): number {
    return unitBytes * Math.ceil(Math.min(this.#maxBytes, tuning.compiled.rounds.headroom * this.#bytes) / unitBytes);
  }

  note(bytes: number, seconds: number): void {
    const { decay } = tuning.compiled.rounds;
    this.#bytes = Math.max(bytes, decay * this.#bytes);
    this.#seconds = Math.max(seconds, decay * this.#seconds);
  }

  /** Returns the size of the next group, which divides the batches that are left evenly. */
  next(left: number, threads: number): number {
    const { perThread, seconds, maxBatches } = tuning.compiled.rounds;
    if (this.#bytes === 0) return 1;
    const wanted = threads * Math.max(perThread.min, Math.min(perThread.max, seconds / this.#seconds));
    const max = Math.max(1, Math.floor(Math.min(wanted, maxBatches, this.#maxBytes / this.#slotBytes)));
    const size = Math.ceil(left / Math.ceil(left / max));
    // all threads should finish together
    return size < threads || size === left ? size : size - (size % threads);
  }
}

/** Returns the slots of a shard of the table. */
export function shardSlotsFor(workers: number): number {
  const { shardSlots, minShardSlots } = tuning.compiled.rounds;
  return Math.max(Math.min(shardSlots, minShardSlots), shardSlots >> Math.ceil(Math.log2(workers)));
}
