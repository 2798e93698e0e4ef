// The shared memory of a group of batches. Each batch has a *slot*, to which its tasks append their results as arrays.
import { invariant } from "../../../../base/invariant.ts";
import { tuning } from "../../../../runtime/index.ts";
import { partitionBits, partitions } from "../../store/fingerprint-set.ts";
import { linkBytes } from "../../store/predecessors.ts";
import type { QueuedBatch } from "../../store/state-batches.ts";
import type { Edges } from "../../store/state-graph.ts";
import { candidateWords } from "../format.ts";
import type { Expanded } from "../kernel.ts";
import type { Piece } from "../row-batches.ts";

// An *entry* is a candidate that no constraint excludes: its fingerprint, and four times its index plus its decision.
export const entryLow = 0;
export const entryHigh = 1;
export const entryMark = 2;
export const entryWords = 3;
export const decision = { open: 0, known: 1, new: 2 } as const;

export const partitionOf = (high: number): number => high >>> (32 - partitionBits);

/** The arrays of a slot, in the order in which they are written. */
const parts = {
  // by the coordinator
  input: Uint8Array,
  place: Float64Array,
  // by the task that expands; `entries` are sorted by partition, and `starts` has the word at which each begins
  starts: Int32Array,
  entries: Int32Array,
  generated: Int32Array,
  checksums: BigUint64Array,
  candidates: Int32Array,
  flips: Uint16Array,
  differences: Uint16Array,
  sources: Int32Array,
  edges: Int32Array,
  taken: Float64Array,
  witnesses: Int32Array,
  summary: Float64Array,
  // by the task that writes; `pieces` has the states and the words of each
  rows: Uint16Array,
  links: Uint8Array,
  pieces: Int32Array,
  found: Int32Array,
  degrees: Int32Array,
  totals: Float64Array,
  // by the task that connects
  graph: Int32Array,
} as const;

type Part = keyof typeof parts;
type ArrayOf<P extends Part> = (typeof parts)[P]["prototype"];

const indices: ReadonlyMap<string, number> = new Map(Object.keys(parts).map((name, i) => [name, i]));
const indexOf = (part: Part): number => indices.get(part) ?? -1;
const copied = [
  "generated",
  "checksums",
  "candidates",
  "flips",
  "differences",
  "sources",
  "edges",
  "taken",
  "witnesses",
] as const;

// A slot begins with these words, and then has the end and the length of each part.
const newCountWord = 0;
const waitingWord = 1;
const numberWord = 2;
const partsWord = 16;
const headerBytes = 4 * (partsWord + 2 * indices.size);
const startsIndex = indexOf("starts");

/** The result of the task that writes a batch. */
export interface Written {
  readonly pieces: readonly Piece[];
  readonly generated: number;
  readonly distinct: number;
  readonly found: ArrayLike<number>;
  /** Without the states themselves, which `queueNew` has taken from the degree 0. */
  readonly degrees: ArrayLike<number>;
}

/** The place of a batch's first new successor: after so many states in a batch of the queue, and its number in a graph. */
export interface Destination {
  readonly waiting: number;
  readonly number: number;
}

export interface SlotMemory {
  readonly buffer: SharedArrayBuffer;
  /** A multiple of 64, and more than a header. */
  readonly slotBytes: number;
}

/** Returns bytes that suffice for all parts of a batch, whatever the table has. So they do not depend on timing. */
export function slotBytesFor(batch: QueuedBatch, expanded: Expanded, features: number): number {
  const { hashed, flips } = expanded;
  return bytesWith(batch, expanded, features, hashed, batch.bytes.length + 4 * flips.length + 2 * hashed);
}

/** Like `slotBytesFor`, for the candidates that the table has left. */
export function neededBytes(batch: QueuedBatch, expanded: Expanded, features: number): number {
  const { candidates, differences } = expanded;
  return bytesWith(batch, expanded, features, candidates.length / candidateWords, differences.byteLength);
}

function bytesWith(
  { bytes, count }: QueuedBatch,
  { flips, sources, edges, taken }: Expanded,
  features: number,
  candidates: number,
  differences: number,
): number {
  const wholeRows = 2 * (candidates / tuning.compiled.batchStates + 2);
  const rows = differences + wholeRows * (2 * features + 4);
  const others = flips.byteLength + 2 * (sources.byteLength + edges.byteLength) + 16 * taken.length;
  return 2048 + bytes.length + 12 * count + 54 * candidates + differences + rows + others;
}

export class Slots {
  readonly memory: SlotMemory;
  /** The whole memory. */
  readonly words: Int32Array;

  constructor(memory: SlotMemory) {
    this.memory = memory;
    this.words = new Int32Array(memory.buffer);
  }

  /** Empties a slot, and puts a batch into it if that leaves room for results. */
  load(slot: number, { bytes, first, count }: QueuedBatch): void {
    const header = this.#headerOf(slot);
    this.words.fill(0, header, header + headerBytes / 4);
    if (headerBytes + 2 * bytes.length >= this.memory.slotBytes) return;
    // V8 would copy a batch from a file byte by byte, since the target is shared and aligned otherwise
    this.#put(slot, "input", bytes.byteOffset % 8 === 0 ? bytes : bytes.slice());
    this.#put(slot, "place", Float64Array.of(first, count));
  }

  /** Null if it did not fit. */
  batch(slot: number): QueuedBatch | null {
    const [first, count] = this.#get(slot, "place");
    return count === undefined ? null : { bytes: this.#get(slot, "input"), first, count };
  }

  /** Makes room for so many entries, and returns the index of their first word, and their `starts` to be filled. */
  reserveEntries(slot: number, count: number): { readonly first: number; readonly starts: Int32Array } {
    const starts = this.#reserve(slot, "starts", partitions + 1);
    return { first: this.#reserve(slot, "entries", count * entryWords).byteOffset / 4, starts };
  }

  /** Returns the index of the word at which the entries of a partition begin, or at which all end. */
  startOf(slot: number, partition: number): number {
    const end = this.words[this.#headerOf(slot) + partsWord + 2 * startsIndex];
    return this.words[end / 4 - (partitions + 1) + partition];
  }

  /** Precondition: the entries are reserved. */
  putExpanded(slot: number, expanded: Expanded): void {
    const { isCut, hasFailedCheck, isChecked = false, gates, hashed } = expanded;
    for (const part of copied) this.#put(slot, part, expanded[part]);
    this.#put(
      slot,
      "summary",
      Float64Array.of(Number(isCut), Number(hasFailedCheck), Number(isChecked), gates, hashed),
    );
  }

  /** Null if the task has left the batch to the coordinator. */
  expanded(slot: number): Expanded | null {
    const [isCut, hasFailedCheck, isChecked, gates, hashed] = this.#get(slot, "summary");
    if (hashed === undefined) return null;
    return {
      generated: this.#get(slot, "generated"),
      checksums: this.#get(slot, "checksums"),
      candidates: this.#get(slot, "candidates"),
      flips: this.#get(slot, "flips"),
      differences: this.#get(slot, "differences"),
      sources: this.#get(slot, "sources"),
      edges: this.#get(slot, "edges"),
      taken: this.#get(slot, "taken"),
      witnesses: this.#get(slot, "witnesses"),
      ...{ isCut: isCut === 1, hasFailedCheck: hasFailedCheck === 1, isChecked: isChecked === 1, gates, hashed },
    };
  }

  /** Adds to the number of a batch's new successors, and returns the sum. */
  countNew(slot: number, more = 0): number {
    return Atomics.add(this.words, this.#headerOf(slot) + newCountWord, more) + more;
  }

  /** Returns the slot that has the word with this index. */
  slotOf(word: number): number {
    return Math.floor((4 * word) / this.memory.slotBytes);
  }

  setDestination(slot: number, { waiting, number }: Destination): void {
    this.words[this.#headerOf(slot) + waitingWord] = waiting;
    this.words[this.#headerOf(slot) + numberWord] = number;
  }

  destination(slot: number): Destination {
    const header = this.#headerOf(slot);
    return { waiting: this.words[header + waitingWord], number: this.words[header + numberWord] };
  }

  putEdges(slot: number, edges: Edges): void {
    this.#put(slot, "graph", edges);
  }

  /** Returns a copy. */
  edges(slot: number): Edges {
    return this.#get(slot, "graph").slice();
  }

  /** `pieces` has the states and the words of each piece. */
  putWritten(
    slot: number,
    { rows, links, pieces }: { rows: Uint16Array; links: Uint8Array; pieces: readonly number[] },
    { generated, distinct, found, degrees }: Omit<Written, "pieces">,
  ): void {
    this.#put(slot, "rows", rows);
    this.#put(slot, "links", links);
    this.#reserve(slot, "pieces", pieces.length).set(pieces);
    this.#reserve(slot, "found", found.length).set(found);
    this.#reserve(slot, "degrees", degrees.length).set(degrees);
    this.#put(slot, "totals", Float64Array.of(generated, distinct));
  }

  written(slot: number): Written {
    const [rows, links, sizes] = [this.#get(slot, "rows"), this.#get(slot, "links"), this.#get(slot, "pieces")];
    const [generated, distinct] = this.#get(slot, "totals");
    invariant(distinct === this.countNew(slot), "each new fingerprint of the table is queued");
    const pieces: Piece[] = [];
    for (let i = 0, word = 0, link = 0; i < sizes.length; i += 2) {
      const words = rows.subarray(word, word + sizes[i + 1]);
      const piece = { words, count: sizes[i], links: links.subarray(link, link + sizes[i] * linkBytes) };
      pieces.push(piece);
      word += words.length;
      link += piece.links.length;
    }
    return { pieces, generated, distinct, found: this.#get(slot, "found"), degrees: this.#get(slot, "degrees") };
  }

  #headerOf(slot: number): number {
    return (slot * this.memory.slotBytes) / 4;
  }

  #put(slot: number, part: Part, array: ArrayOf<Part>): void {
    const { buffer, byteOffset } = this.#reserve(slot, part, array.length);
    new Uint8Array(buffer, byteOffset).set(new Uint8Array(array.buffer, array.byteOffset, array.byteLength));
  }

  /** A part follows the one before, so a task that is repeated overwrites its own results. */
  #reserve<P extends Part>(slot: number, part: P, length: number): ArrayOf<P> {
    const [header, index] = [this.#headerOf(slot), indexOf(part)];
    const at = header + partsWord + 2 * index;
    const start = 8 * Math.ceil((index === 0 ? 4 * header + headerBytes : this.words[at - 2]) / 8);
    const end = start + length * parts[part].BYTES_PER_ELEMENT;
    invariant(end <= 4 * header + this.memory.slotBytes, "the results of a batch fit in its slot");
    this.words[at] = end;
    this.words[at + 1] = length;
    return this.#get(slot, part);
  }

  #get<P extends Part>(slot: number, part: P): ArrayOf<P> {
    const at = this.#headerOf(slot) + partsWord + 2 * indexOf(part);
    const [end, length] = [this.words[at], this.words[at + 1]];
    const kind: {
      new (buffer: SharedArrayBuffer, start: number, length: number): ArrayOf<Part>;
      BYTES_PER_ELEMENT: number;
    } = parts[part];
    return new kind(this.memory.buffer, end - length * kind.BYTES_PER_ELEMENT, length) as ArrayOf<P>; // by the table
  }
}
