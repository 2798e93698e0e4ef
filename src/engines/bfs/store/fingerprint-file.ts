// The part of the fingerprint set that has been spilled to disk. Fingerprints are 64-bit hashes of visited states. Each
// spill writes a *run*: a file that is sorted by their high words. Those are evenly distributed, so an index of
// equal-width buckets locates any fingerprint with one read. Runs of similar size are merged, as in a log-structured merge
// tree, so after n spills there are about log n of them, and a fingerprint was written about as often.
// The top bits of the high word divide each run, and the filter, into *sections*, which threads write independently.
import { invariant } from "../../../base/invariant.ts";
import { spend, ticks } from "../../../runtime/index.ts";
import { sharedBuffer } from "../../shared/states/shared-buffer.ts";
import type { Disk, OpenFile, StoredFile } from "../disk/disk.ts";

interface Run {
  readonly file: StoredFile;
  readonly path: string;
  /** The number of buckets in a section. They divide its high words evenly. */
  readonly buckets: number;
  /** For each section, the position of each bucket's first fingerprint, and then its end. Unused space may follow. */
  readonly starts: Float64Array;
}

/** The in-memory index that a thread needs to search the files. */
export interface FingerprintIndex {
  /** A power of two. */
  readonly sections: number;
  /** The latest first, since most duplicates are of recent states. */
  readonly runs: readonly Run[];
  /** The fingerprints in all runs. One that the table has cached may count twice, until its runs are merged. */
  readonly size: number;
  /** A blocked Bloom filter (Putze, Sanders and Singler, 2007): a fingerprint sets three bits of one word. */
  readonly filter: Int32Array;
  /** The run that is being written, and how many of the latest runs it replaces. */
  readonly pending?: { readonly run: Run; readonly merged: number };
}

/** Words that a merge or a lookup reads at a time. */
const blockWords = 1 << 16;

/** Copying so many fingerprints costs as much as a further read. */
const fingerprintsPerRead = 2048;

/** For so many words of the filter, a run that has all fingerprints gets a bucket. All runs have about twice as many. */
const wordsPerBucket = 28;

/** A run is merged into a new one unless it is larger by this factor. */
const mergeFactor = 2;

/** Returns an index without runs. It takes about `bytes`, however large they grow. */
export function emptyIndex(bytes: number, sections: number): FingerprintIndex {
  // a unit of 128 bytes pays for two buckets and their words of the filter
  const units = sections * Math.max(1, Math.floor(Math.min(2 ** 25, bytes / 128) / sections));
  return { sections, runs: [], size: 0, filter: new Int32Array(sharedBuffer(4 * wordsPerBucket * units)) };
}

/** Returns the position of a section's first fingerprint, and that after its last. */
const extentOf = ({ buckets, starts }: Run, section: number): readonly [first: number, end: number] => [
  starts[section * (buckets + 1)],
  starts[section * (buckets + 1) + buckets],
];

function sizeOf(run: Run, section: number): number {
  const [first, end] = extentOf(run, section);
  return end - first;
}

const sumOf = (numbers: readonly number[]): number => numbers.reduce((sum, number) => sum + number, 0);

/** Returns the three filter bits of a fingerprint; a shift uses only five bits of its operand. They come from the low
 *  end of the word, because under symmetry the word is a minimum, so its high bits are biased. */
const filterBits = (low: number): number => (1 << low) | (1 << (low >>> 5)) | (1 << (low >>> 10));

/** Spilled fingerprints. A lookup costs up to one read for each run, or none if the filter excludes it. Each fingerprint
 *  is two unsigned words, the low one first, and neither is zero. */
export class FingerprintFile {
  readonly index: FingerprintIndex;
  readonly #open: Disk["open"];
  readonly #sectionBits: number;
  readonly #readers: (OpenFile | undefined)[] = [];
  /** The fingerprints that were read last. */
  #words: Uint32Array;
  /** Two for each merged run, which serve all sections. */
  readonly #buffers: Uint32Array[];

  /** It takes over the buffers of `earlier`, since a helper with a small heap would hardly ever collect them. */
  constructor(index: FingerprintIndex, open: Disk["open"], earlier?: FingerprintFile) {
    this.#words = earlier === undefined ? new Uint32Array(0) : earlier.#words;
    this.#buffers = earlier === undefined ? [] : earlier.#buffers;
    this.index = index;
    this.#open = open;
    this.#sectionBits = Math.log2(index.sections);
  }

  /** Whether the filter admits a fingerprint. */
  mayHave(low: number, high: number): boolean {
    const bits = filterBits(low);
    return (this.index.filter[this.#filterWordOf(high)] & bits) === bits;
  }

  has(low: number, high: number): boolean {
    if (!this.mayHave(low, high)) return false;
    return this.index.runs.some((run, number) => {
      const bucket = this.#bucketOf(high, run);
      const count = run.starts[bucket + 1] - run.starts[bucket];
      return isAmong(this.#read(number, run.starts[bucket], count), 0, count, low, high);
    });
  }

  /** Returns a byte for each fingerprint, 1 if it `has` it. They ascend by their high words, so neighbours share a read. */
  findAll(sorted: Uint32Array): Uint8Array {
    const found = new Uint8Array(sorted.length / 2);
    const buckets = new Int32Array(found.length);
    for (const [number, run] of this.index.runs.entries()) {
      const { starts } = run;
      for (let i = 0; i < found.length; i++) buckets[i] = this.#bucketOf(sorted[2 * i + 1], run);
      for (let i = found.indexOf(0); i >= 0; i = found.indexOf(0, i)) {
        const [first, last] = [starts[buckets[i]], lastInRead(starts, buckets, found, i)];
        const words = this.#read(number, first, starts[buckets[last] + 1] - first);
        for (; i <= last; i++) {
          const [from, to] = [starts[buckets[i]] - first, starts[buckets[i] + 1] - first];
          if (found[i] === 0 && isAmong(words, from, to, sorted[2 * i], sorted[2 * i + 1])) found[i] = 1;
        }
      }
    }
    return found;
  }

  /** Creates the file of a run with so many new fingerprints in each section. Returns the index in which it is pending. */
  beginRun(added: readonly number[], disk: Disk): FingerprintIndex {
    const { sections, runs, size, filter } = this.index;
    let [sizes, merged] = [added, 0];
    for (const run of runs) {
      const own = added.map((_, section) => sizeOf(run, section));
      if (sumOf(own) > mergeFactor * sumOf(sizes)) break;
      sizes = sizes.map((sum, section) => sum + own[section]);
      merged++;
    }
    const share = sumOf(sizes) / Math.max(1, size + sumOf(added));
    const buckets = Math.ceil((share * filter.length) / wordsPerBucket / sections) || 1;
    const starts = new Float64Array(sharedBuffer(8 * sections * (buckets + 1)));
    for (const section of sizes.keys()) starts[section * (buckets + 1)] = sumOf(sizes.slice(0, section));
    const file = disk.reserve(8 * sumOf(sizes));
    return { ...this.index, pending: { run: { file, path: disk.pathOf(file), buckets, starts }, merged } };
  }

  /** Writes a section of the pending run. `sorted` yields its new fingerprints; each block is valid until the next. */
  writeSection(section: number, sorted: Iterable<Uint32Array>): void {
    const { run, merged } = this.#pending;
    let blocks = this.#addedToFilter(sorted);
    for (let number = 0; number < merged; number++)
      blocks = union(this.#blocks(number, section), blocks, this.#buffer(2 * number));
    const file = this.#open(run.path, "r+");
    try {
      let [position] = extentOf(run, section);
      for (const block of blocks) {
        file.write(block, 8 * position);
        position += block.length / 2;
        this.#countBuckets(block, run);
      }
    } finally {
      file.close();
    }
    const starts = run.starts.subarray(section * (run.buckets + 1));
    for (let bucket = 1; bucket <= run.buckets; bucket++) starts[bucket] += starts[bucket - 1];
  }

  /** Removes the merged runs, and returns the new index. Precondition: each section is written. */
  endRun(disk: Disk): FingerprintIndex {
    const [{ sections, filter }, { run, merged }] = [this.index, this.#pending];
    const runs = [run, ...this.index.runs.slice(merged)];
    const sizes = runs.flatMap((one) => Array.from({ length: sections }, (_, section) => sizeOf(one, section)));
    this.close();
    for (const { file } of this.index.runs.slice(0, merged)) disk.remove(file);
    return { sections, runs, size: sumOf(sizes), filter };
  }

  close(): void {
    for (const reader of this.#readers.splice(0)) reader?.close();
  }

  get #pending(): NonNullable<FingerprintIndex["pending"]> {
    invariant(this.index.pending !== undefined, "a run has begun");
    return this.index.pending;
  }

  /** Maps a high word evenly to one of the `size` indices of its section, keeping the order. */
  #indexOf(high: number, size: number, stride: number): number {
    const bits = this.#sectionBits;
    return ((high >>> 1) >>> (31 - bits)) * stride + Math.floor(((high << bits) >>> 0) * 2 ** -32 * size);
  }

  #bucketOf(high: number, { buckets }: Run): number {
    return this.#indexOf(high, buckets, buckets + 1);
  }

  #filterWordOf(high: number): number {
    const size = this.index.filter.length >> this.#sectionBits;
    return this.#indexOf(high, size, size);
  }

  #countBuckets(block: Uint32Array, run: Run): void {
    spend(block.length);
    for (let i = 0; i < block.length; i += 2) run.starts[this.#bucketOf(block[i + 1], run) + 1]++;
  }

  *#addedToFilter(blocks: Iterable<Uint32Array>): Generator<Uint32Array> {
    for (const block of blocks) {
      this.#addToFilter(block);
      yield block;
    }
  }

  #addToFilter(block: Uint32Array): void {
    const { filter } = this.index;
    for (let i = 0; i < block.length; i += 2) filter[this.#filterWordOf(block[i + 1])] |= filterBits(block[i]);
  }

  /** Reads `count` fingerprints of a run from the position `first`. The returned buffer is reused. */
  #read(run: number, first: number, count: number): Uint32Array {
    spend(Math.ceil(ticks.diskRead * (1 + count / fingerprintsPerRead)));
    if (2 * count > this.#words.length) this.#words = new Uint32Array(4 * count);
    this.#readerOf(run).read(this.#words, 8 * count, 8 * first);
    return this.#words;
  }

  #readerOf(run: number): OpenFile {
    // open lazily: an idle thread may be told about a file that has since been replaced
    const reader = this.#readers[run] ?? this.#open(this.index.runs[run].path);
    this.#readers[run] = reader;
    return reader;
  }

  #buffer(number: number): Uint32Array {
    this.#buffers[number] ??= new Uint32Array(blockWords);
    return this.#buffers[number];
  }

  *#blocks(run: number, section: number): Generator<Uint32Array> {
    const [start, end] = extentOf(this.index.runs[run], section);
    const words = this.#buffer(2 * run + 1);
    for (let first = start; first < end; first += blockWords / 2) {
      const count = Math.min(blockWords / 2, end - first);
      this.#readerOf(run).read(words, 8 * count, 8 * first);
      yield words.subarray(0, 2 * count);
    }
  }
}

/** Returns the last of the open lookups whose bucket is worth reading with that of the lookup `from`. */
function lastInRead(starts: Float64Array, buckets: Int32Array, found: Uint8Array, from: number): number {
  let last = from;
  for (let i = from + 1; i < found.length; i++) {
    if (found[i] === 1) continue;
    const isNear = starts[buckets[i]] - starts[buckets[last] + 1] <= fingerprintsPerRead;
    if (!isNear || starts[buckets[i] + 1] - starts[buckets[from]] > blockWords / 2) break;
    last = i;
  }
  return last;
}

/** A binary search among the sorted fingerprints with the indices from `from`, and before `to`. */
function isAmong(words: Uint32Array, from: number, to: number, low: number, high: number): boolean {
  let at = from;
  for (let end = to; at < end;) {
    const middle = (at + end) >>> 1;
    if (words[2 * middle + 1] < high) at = middle + 1;
    else end = middle;
  }
  for (; at < to && words[2 * at + 1] === high; at++) if (words[2 * at] === low) return true;
  return false;
}

/** Merges two sorted sequences of blocks without duplicates. Each block is valid until the next is requested. */
function* union(
  left: Iterator<Uint32Array>,
  right: Iterator<Uint32Array>,
  merged: Uint32Array,
): Generator<Uint32Array> {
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
