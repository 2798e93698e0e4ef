// The part of the fingerprint set that has been spilled to disk. Fingerprints are 64-bit hashes of visited states. The
// file is sorted by their high words, which are evenly distributed, so an index of equal-width buckets locates any
// fingerprint with one read.
import { spend, ticks } from "../../../runtime/index.ts";
import { sharedBuffer } from "../../shared/states/shared-buffer.ts";
import type { Disk, FileReader, StoredFile } from "./disk.ts";

/** The in-memory index that a thread needs to search the file. */
export interface FingerprintIndex {
  readonly path: string;
  /**
   * The position of each bucket's first fingerprint, followed by the total count. Buckets divide the high word evenly.
   */
  readonly starts: Float64Array;
  /** A blocked Bloom filter (Putze, Sanders and Singler, 2007): a fingerprint sets three bits of one word. */
  readonly filter: Int32Array;
}

/** Words that a merge reads or writes at a time. */
const blockWords = 1 << 16;

/** Returns the index of an empty file. It takes at most `bytes`, however large the file grows. */
export function emptyIndex(bytes: number): FingerprintIndex {
  // a unit of 64 bytes pays for one bucket (8 bytes) and 56 bytes of the filter
  const units = Math.max(1, Math.min(2 ** 26, Math.floor(bytes / 64)));
  return {
    path: "",
    starts: new Float64Array(sharedBuffer(8 * (units + 1))),
    filter: new Int32Array(sharedBuffer(56 * units)),
  };
}

/** Maps a 32-bit word evenly to an index below `size`, keeping the order. */
const toIndex = (high: number, size: number): number => Math.floor(high * 2 ** -32 * size);

/** Returns the three filter bits of a fingerprint; a shift uses only five bits of its operand. They come from the low
 *  end of the word, because under symmetry the word is a minimum, so its high bits are biased. */
const filterBits = (low: number): number => (1 << low) | (1 << (low >>> 5)) | (1 << (low >>> 10));

/** Spilled fingerprints: one sorted file, as in TLC. A lookup costs one read, or none if the filter excludes it. Each
 *  fingerprint is two unsigned words, the low one first. */
export class FingerprintFile {
  readonly index: FingerprintIndex;
  readonly #open: Disk["open"];
  #reader: FileReader | undefined;
  #words = new Uint32Array(blockWords);

  constructor(index: FingerprintIndex, open: Disk["open"]) {
    this.index = index;
    this.#open = open;
  }

  get size(): number {
    return this.index.starts[this.index.starts.length - 1];
  }

  has(low: number, high: number): boolean {
    const { starts, filter } = this.index;
    const bits = filterBits(low);
    if ((filter[toIndex(high, filter.length)] & bits) !== bits) return false;
    spend(ticks.diskRead);
    const bucket = toIndex(high, starts.length - 1);
    const count = starts[bucket + 1] - starts[bucket];
    const words = this.#read(starts[bucket], count);
    for (let i = 0; i < 2 * count; i += 2) if (words[i] === low && words[i + 1] === high) return true;
    return false;
  }

  /** Writes the union with `sorted` to a new file. The index is updated in place, so this file is then unusable. */
  merge(sorted: Iterable<Uint32Array>, disk: Disk): StoredFile {
    return disk.write("fingerprints", this.#indexed(union(this.#blocks(this.size), sorted[Symbol.iterator]())));
  }

  close(): void {
    this.#reader?.close();
    this.#reader = undefined;
  }

  /** Reads `count` fingerprints from position `first`. The returned buffer is reused. */
  #read(first: number, count: number): Uint32Array {
    if (2 * count > this.#words.length) this.#words = new Uint32Array(4 * count);
    // open lazily: an idle thread may be told about a file that has since been replaced
    this.#reader ??= this.#open(this.index.path);
    this.#reader.read(this.#words, 8 * count, 8 * first);
    return this.#words;
  }

  *#blocks(size: number): Generator<Uint32Array> {
    for (let first = 0; first < size; first += blockWords / 2) {
      const count = Math.min(blockWords / 2, size - first);
      yield this.#read(first, count).subarray(0, 2 * count);
    }
  }

  /** Passes the blocks through, and rebuilds the index from them: it counts each bucket, and then takes prefix sums. */
  *#indexed(blocks: Iterable<Uint32Array>): Generator<Uint8Array> {
    const { starts } = this.index;
    starts.fill(0);
    for (const block of blocks) {
      addToIndex(block, this.index);
      yield new Uint8Array(block.buffer, block.byteOffset, block.byteLength);
    }
    for (let bucket = 1; bucket < starts.length; bucket++) starts[bucket] += starts[bucket - 1];
  }
}

function addToIndex(block: Uint32Array, { starts, filter }: FingerprintIndex): void {
  spend(block.length);
  for (let i = 0; i < block.length; i += 2) {
    starts[toIndex(block[i + 1], starts.length - 1) + 1]++;
    filter[toIndex(block[i + 1], filter.length)] |= filterBits(block[i]);
  }
}

/** Merges two sorted sequences of blocks without duplicates. Each block is valid until the next is requested. */
function* union(left: Iterator<Uint32Array>, right: Iterator<Uint32Array>): Generator<Uint32Array> {
  const merged = new Uint32Array(blockWords);
  let a: Uint32Array | undefined = left.next().value;
  let b: Uint32Array | undefined = right.next().value;
  while (a !== undefined && b !== undefined) {
    const [i, j, length] = mergeBlocks(a, b, merged);
    yield merged.subarray(0, length);
    a = i < a.length ? a.subarray(i) : left.next().value;
    b = j < b.length ? b.subarray(j) : right.next().value;
  }
  for (; a !== undefined; a = left.next().value) yield a;
  for (; b !== undefined; b = right.next().value) yield b;
}

/** Merges until one of the three blocks ends; returns the position in each. */
function mergeBlocks(a: Uint32Array, b: Uint32Array, into: Uint32Array): readonly [number, number, number] {
  let [i, j, k] = [0, 0, 0];
  for (; i < a.length && j < b.length && k < into.length; k += 2) {
    const order = a[i + 1] - b[j + 1] || a[i] - b[j];
    into[k] = order <= 0 ? a[i] : b[j];
    into[k + 1] = order <= 0 ? a[i + 1] : b[j + 1];
    if (order <= 0) i += 2;
    if (order >= 0) j += 2;
  }
  return [i, j, k];
}
