import { invariant } from "../../../base/invariant.ts";
import { uncounted } from "../../../runtime/index.ts";
import { sharedBuffer } from "../../shared/states/shared-buffer.ts";
import type { Disk } from "../disk/disk.ts";
import { emptyIndex, FingerprintFile, type FingerprintIndex } from "./fingerprint-file.ts";

/** The shared memory of a set. A shard has two words a slot, then the numbers of states if kept, then its size. */
export interface SetMemory {
  readonly shards: readonly Int32Array[];
  /** Of each shard; a power of two, as is the number of shards. */
  readonly slots: number;
  readonly spilled: FingerprintIndex | null;
}

const minSlots = 1 << 12;
/** Shards share buffers of so many slots, since a message with thousands of buffers is slow. */
const bufferSlots = 1 << 18;
export const maxLoad = 0.7;
/** Most lookups end within so many words after the first. */
const probedWords = 8;
/** The top bits of a fingerprint's second word select one of so many *partitions*. An owner has whole shards. */
export const partitionBits = 6;
export const partitions = 1 << partitionBits;
/** So many fingerprints are worth a `prefetch`, and stay in the first cache until their lookups. */
export const prefetchCount = 64;

/** A set of 64-bit fingerprints that all threads of a search share: open addressing with linear probing, 12 to 23 bytes
 *  a state. A slot is written once: the first word by compare-and-exchange, then the second; a thread that meets a first
 *  word without its second waits the few instructions in between. Zero marks an empty word, so no word of a fingerprint
 *  is zero. A set for a graph also keeps the number of each state, for half as much memory again.
 *
 *  The top bits of the second word select a shard, so the length of an array does not limit the set, and it grows in
 *  place. After a spill, the table holds the new fingerprints and caches those found in the files. It grows and spills
 *  while no other thread inserts; the others then `attach` to the new memory. Threads that own different shards may use
 *  `insertInTable`, `split` and `spill` at the same time. */
export class FingerprintSet {
  /** Whether the numbers of states are kept. */
  readonly isNumbered: boolean;
  /** Whether this thread has filled a shard, so that the set must grow or spill. */
  isFull = false;
  /** It only keeps the compiler from dropping the loads of `prefetch`. */
  prefetched = 0;
  /** Increases whenever `memory` changes. */
  version = 0;
  readonly #open: Disk["open"] | undefined;
  readonly #maxSlots: number;
  /** Room for the words of one shard. */
  #scratch = new Int32Array(0);
  #shards: readonly Int32Array[] = [];
  #shift = 0;
  #mask = 0; // of the index of a first word, which is even
  #capacity = 0;
  #file: FingerprintFile | null = null;

  /** `maxSlots` is for one shard, and a power of two. */
  constructor(isNumbered = false, open?: Disk["open"], maxSlots = bufferSlots) {
    this.isNumbered = isNumbered;
    this.#open = open;
    this.#maxSlots = maxSlots;
    this.clear();
  }

  /** Replaces the table by a small, empty one. Precondition: no other thread uses the set. */
  clear(): void {
    const slots = Math.min(minSlots, this.#maxSlots);
    this.attach({ shards: this.#newShards(1, slots), slots, spilled: null });
  }

  get memory(): SetMemory {
    return { shards: this.#shards, slots: (this.#mask + 1) / 2, spilled: this.#file?.index ?? null };
  }

  /** Bytes of the table. */
  get bytes(): number {
    return this.#shards.length * (this.#shards[0].byteLength - 4);
  }

  /** The number of fingerprints at which the table is full, if they are evenly spread. */
  get capacity(): number {
    return this.#shards.length * this.#capacity;
  }

  /** The number of fingerprints on disk. */
  get spilled(): number {
    return this.#file?.index.size ?? 0;
  }

  /** The number of threads that can insert without atomic operations, each into its own shards and partitions. */
  get owners(): number {
    return Math.min(partitions, this.#shards.length);
  }

  /** Whether any thread has filled a shard. */
  get needsRoom(): boolean {
    return this.#shards.some((shard) => shard[shard.length - 1] >= this.#capacity);
  }

  /** Whether a shard has reached 95 % of its capacity. */
  get isNearlyFull(): boolean {
    return this.#shards.some((shard) => shard[shard.length - 1] >= 0.95 * this.#capacity);
  }

  /** Adds the fingerprint of a state and returns `number`. For a known fingerprint, returns the number of its state, or
   *  -1 where numbers are not kept. The caller must make room when `isFull` is set. */
  insert(first: number, second: number, number: number): number {
    const low = first === 0 ? 1 : first;
    const high = second === 0 ? 1 : second;
    const slots = this.#shardOf(high);
    const mask = this.#mask;
    for (let i = (low << 1) & mask; ; i = (i + 2) & mask) {
      let seen = slots[i]; // a word is written once, so a plain read is either right or zero
      if (seen === 0) {
        seen = Atomics.compareExchange(slots, i, 0, low);
        if (seen === 0) {
          if (this.isNumbered) slots[mask + 1 + (i >> 1)] = number; // others look after they have seen the second word
          Atomics.store(slots, i + 1, high);
          if (Atomics.add(slots, slots.length - 1, 1) + 1 >= this.#capacity) this.isFull = true;
          return this.isSpilled(low, high) ? -1 : number;
        }
      }
      if (seen !== low) continue;
      // the number is visible only after an atomic read of the second word
      const other = this.isNumbered || slots[i + 1] === 0 ? secondWord(slots, i) : slots[i + 1];
      if (other === high) return this.isNumbered ? slots[mask + 1 + (i >> 1)] : -1;
    }
  }

  /** Like `insert`, without its atomic operations and without counting work; returns whether the fingerprint is new.
   *  Precondition: no other thread inserts into its shard. */
  insertAlone(first: number, second: number, number: number): boolean {
    return this.insertInTable(first, second, number) && !this.#isSpilledUncounted(first, second);
  }

  /** Like `insertAlone`, but it ignores the files. */
  insertInTable(first: number, second: number, number: number): boolean {
    const low = first === 0 ? 1 : first;
    const high = second === 0 ? 1 : second;
    const slots = this.#shardOf(high);
    const mask = this.#mask;
    let i = (low << 1) & mask;
    for (; slots[i] !== 0; i = (i + 2) & mask) if (slots[i] === low && slots[i + 1] === high) return false;
    slots[i] = low;
    slots[i + 1] = high;
    if (this.isNumbered) slots[mask + 1 + (i >> 1)] = number;
    if (++slots[slots.length - 1] >= this.#capacity) this.isFull = true;
    return true;
  }

  /** Returns the number of a fingerprint's state, or -1. Precondition: numbers are kept, and no other thread inserts. */
  numberOf(first: number, second: number): number {
    const low = first === 0 ? 1 : first;
    const high = second === 0 ? 1 : second;
    const slots = this.#shardOf(high);
    const mask = this.#mask;
    for (let i = (low << 1) & mask; slots[i] !== 0; i = (i + 2) & mask)
      if (slots[i] === low && slots[i + 1] === high) return slots[mask + 1 + (i >> 1)];
    return -1;
  }

  /** Sets each of `numbers` to the `numberOf` the fingerprint at the start of a record of `stride` words. */
  numberAll(records: Int32Array, stride: number, numbers: Int32Array): void {
    const shards = this.#shards;
    const shift = this.#shift;
    const mask = this.#mask;
    let sum = 0;
    for (let first = 0; first < numbers.length; first += prefetchCount) {
      const end = Math.min(first + prefetchCount, numbers.length);
      // like `prefetch`, but a number is in another cache line than its slot
      for (let at = first * stride; at < end * stride; at += stride) {
        const slots = shards[(records[at + 1] >>> 1) >>> shift];
        const slot = (records[at] << 1) & mask;
        sum ^= slots[slot] ^ slots[mask + 1 + (slot >> 1)];
      }
      for (let i = first; i < end; i++) numbers[i] = this.numberOf(records[i * stride], records[i * stride + 1]);
    }
    this.prefetched = sum;
  }

  /** Changes the number of a fingerprint's state. Threads may do so for different fingerprints at the same time. */
  renumber(first: number, second: number, number: number): void {
    const low = first === 0 ? 1 : first;
    const high = second === 0 ? 1 : second;
    const slots = this.#shardOf(high);
    const mask = this.#mask;
    let i = (low << 1) & mask;
    for (; slots[i] !== low || slots[i + 1] !== high; i = (i + 2) & mask)
      invariant(slots[i] !== 0, "the table has the fingerprint");
    slots[mask + 1 + (i >> 1)] = number;
  }

  /** Loads the slots of some fingerprints into the processor's cache. They start at every `stride`-th word from `from` to
   *  `to`. These loads do not wait for each other, as lookups do. */
  prefetch(words: Int32Array, from: number, to: number, stride: number): void {
    // the shorter the loop, the more loads the processor has in flight
    const shards = this.#shards;
    const shift = this.#shift;
    const mask = this.#mask;
    let sum = 0;
    for (let at = from, end = Math.min(to, words.length); at < end; at += stride) {
      const slots = shards[(words[at + 1] >>> 1) >>> shift];
      const first = words[at] << 1;
      // a probe may run on into the next cache line
      sum ^= slots[first & mask] ^ slots[(first + probedWords) & mask];
    }
    this.prefetched = sum;
  }

  /** Sets each byte of `found` to whether `isInTable` finds the fingerprint at the start of a record of `stride` words. */
  findAll(records: Int32Array, stride: number, found: Uint8Array): void {
    for (let first = 0; first < found.length; first += prefetchCount) {
      const end = Math.min(first + prefetchCount, found.length);
      this.prefetch(records, first * stride, end * stride, stride);
      for (let i = first; i < end; i++) found[i] = Number(this.isInTable(records[i * stride], records[i * stride + 1]));
    }
  }

  /** Whether the table has a fingerprint. It may miss one while another thread changes the table. */
  isInTable(first: number, second: number): boolean {
    const low = first === 0 ? 1 : first;
    const high = second === 0 ? 1 : second;
    const slots = this.#shardOf(high);
    const mask = this.#mask;
    for (let i = (low << 1) & mask; slots[i] !== 0; i = (i + 2) & mask)
      if (slots[i] === low && slots[i + 1] === high) return true;
    return false;
  }

  /** Whether the table or the files have a fingerprint. It counts no work, which would depend on the time of each spill. */
  has(first: number, second: number): boolean {
    return this.isInTable(first, second) || this.#isSpilledUncounted(first, second);
  }

  /** Whether the files have a fingerprint. */
  isSpilled(first: number, second: number): boolean {
    return this.#file !== null && this.#file.has(first >>> 0 || 1, second >>> 0 || 1);
  }

  /** Returns those `offsets` at which `words` has a spilled fingerprint. That takes fewer reads than `isSpilled` would. */
  spilledAmong(words: Int32Array, offsets: Int32Array): Uint32Array {
    const file = this.#file;
    if (file === null) return new Uint32Array(0);
    const keys = new Uint32Array(2 * offsets.length);
    let length = 0;
    for (const at of offsets) {
      keys[length] = at;
      keys[length + 1] = words[at + 1] || 1;
      if (file.mayHave(words[at] || 1, keys[length + 1])) length += 2;
    }
    const sorted = sortPairs(keys.subarray(0, length));
    const order = new Uint32Array(length / 2);
    for (let i = 0; i < order.length; i++) {
      order[i] = sorted[2 * i];
      sorted[2 * i] = words[order[i]] || 1;
    }
    const found = file.findAll(sorted);
    return order.filter((_, i) => found[i] === 1);
  }

  /** Doubles the table; false where the machine has no more memory. */
  grow(): boolean {
    const pairs = this.beginGrowth();
    for (let pair = 0; pair < (pairs ?? 0); pair++) this.split(pair);
    return pairs !== null;
  }

  /** Like `grow`, but returns the number of pairs of shards that have yet to be `split`; null instead of false. */
  beginGrowth(): number | null {
    const { shards, slots, spilled } = this.memory;
    const isSmall = slots < this.#maxSlots;
    let fresh: readonly Int32Array[];
    try {
      fresh = isSmall ? this.#newShards(1, 2 * slots) : this.#newShards(shards.length, slots);
    } catch (error) {
      if (error instanceof RangeError) return null;
      throw error;
    }
    if (isSmall) {
      this.attach({ shards: fresh, slots: 2 * slots, spilled });
      this.#rehash(shards[0], slots);
      return 0;
    }
    this.attach({ shards: shards.flatMap((shard, i) => [shard, fresh[i]]), slots, spilled });
    return shards.length;
  }

  /** Divides the fingerprints of a shard between it and its new neighbour. */
  split(pair: number): void {
    const shard = this.#shards[2 * pair];
    const copy = this.#scratchFor(shard);
    copy.set(shard);
    shard.fill(0);
    this.#rehash(copy, (this.#mask + 1) / 2);
  }

  /** Begins to empty the table into a file, and returns the number of sections that have yet to `spill`. `indexBytes`:
   *  memory for the index of all files. */
  beginSpill(disk: Disk, indexBytes: number): number {
    invariant(!this.isNumbered, "the fingerprints of a graph stay in memory");
    const file = this.#file ?? new FingerprintFile(emptyIndex(indexBytes, this.owners), disk.open);
    const { sections } = file.index;
    const sizes = Array.from({ length: sections }, (_, section) =>
      this.#shardsIn(section, sections).reduce((sum, shard) => sum + shard[shard.length - 1], 0),
    );
    this.attach({ ...this.memory, spilled: file.beginRun(sizes, disk) });
    return sections;
  }

  /** Moves the fingerprints of a section from the table to the new file. */
  spill(section: number): void {
    const file = this.#file;
    invariant(file !== null, "a spill has begun");
    file.writeSection(section, this.#drain(this.#shardsIn(section, file.index.sections)));
  }

  endSpill(disk: Disk): void {
    invariant(this.#file !== null && this.#shards.every((shard) => shard.at(-1) === 0), "each section has spilled");
    this.attach({ ...this.memory, spilled: this.#file.endRun(disk) });
  }

  /** Continues with memory that another thread has grown or spilled. */
  attach({ shards, slots, spilled }: SetMemory): void {
    this.close();
    this.version++;
    this.#shards = shards;
    this.#shift = Math.clz32(shards.length);
    this.#mask = 2 * slots - 1;
    this.#capacity = Math.floor(slots * maxLoad);
    this.isFull = false;
    if (spilled === null) return;
    invariant(this.#open !== undefined, "a set that spills can open files");
    this.#file = new FingerprintFile(spilled, this.#open, this.#file ?? undefined);
  }

  close(): void {
    this.#file?.close();
  }

  #isSpilledUncounted(first: number, second: number): boolean {
    return this.#file?.mayHave(first >>> 0 || 1, second >>> 0 || 1) === true && this.#readsUncounted(first, second);
  }

  /** Apart from its caller, which would allocate the closure's context for each insertion. */
  #readsUncounted(first: number, second: number): boolean {
    return uncounted(() => this.isSpilled(first, second));
  }

  #shardOf(high: number): Int32Array {
    return this.#shards[(high >>> 1) >>> this.#shift];
  }

  #shardsIn(section: number, sections: number): readonly Int32Array[] {
    const width = this.#shards.length / sections;
    return this.#shards.slice(section * width, (section + 1) * width);
  }

  /** Empties these shards, and yields their fingerprints in ascending order. */
  *#drain(shards: readonly Int32Array[]): Generator<Uint32Array> {
    for (const shard of shards) {
      const sorted = sortShard(shard, new Uint32Array(this.#scratchFor(shard).buffer, 0, this.#mask + 1));
      shard.fill(0);
      yield sorted;
    }
  }

  #newShards(count: number, slots: number): readonly Int32Array[] {
    const words = (this.isNumbered ? 3 : 2) * slots + 1;
    // the size of a shard changes with each insertion, so it shares no cache line with the next shard
    const [stride, perBuffer] = [4 * (words + 15), Math.min(count, Math.max(1, bufferSlots / slots))];
    const buffers = Array.from({ length: count / perBuffer }, () => sharedBuffer(perBuffer * stride));
    return buffers.flatMap((buffer) =>
      Array.from({ length: perBuffer }, (_, i) => new Int32Array(buffer, i * stride, words)),
    );
  }

  #scratchFor({ length }: Int32Array): Int32Array {
    if (this.#scratch.length !== length) this.#scratch = new Int32Array(length);
    return this.#scratch;
  }

  #rehash(old: Int32Array, oldSlots: number): void {
    const mask = this.#mask;
    for (let i = 0; i < 2 * oldSlots; i += 2) {
      if (old[i] === 0) continue;
      const slots = this.#shardOf(old[i + 1]);
      let at = (old[i] << 1) & mask;
      while (slots[at] !== 0) at = (at + 2) & mask;
      slots[at] = old[i];
      slots[at + 1] = old[i + 1];
      if (this.isNumbered) slots[mask + 1 + (at >> 1)] = old[2 * oldSlots + (i >> 1)];
      slots[slots.length - 1]++;
    }
  }
}

function sortShard(shard: Int32Array, into: Uint32Array): Uint32Array {
  let length = 0;
  for (let i = 0; i < into.length; i += 2) {
    if (shard[i] === 0) continue;
    into[length++] = shard[i];
    into[length++] = shard[i + 1];
  }
  return sortPairs(into.subarray(0, length));
}

/** Sorts pairs of words in place, by the second word and then the first. */
function sortPairs(words: Uint32Array): Uint32Array {
  invariant(new Uint32Array(BigUint64Array.of(1n).buffer)[0] === 1, "the machine is little-endian");
  new BigUint64Array(words.buffer, words.byteOffset, words.length / 2).sort();
  return words;
}

function secondWord(slots: Int32Array, i: number): number {
  let word = Atomics.load(slots, i + 1);
  while (word === 0) word = Atomics.load(slots, i + 1);
  return word;
}
