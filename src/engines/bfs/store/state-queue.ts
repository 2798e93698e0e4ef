import { invariant } from "../../../base/invariant.ts";
import { ByteReader, ByteWriter } from "./byte-writer.ts";
import type { Disk, FileSink, StoredFile } from "../disk/disk.ts";
import type { QueuedBatch } from "./state-batches.ts";

/** The unexpanded states of one level, first in, first out. Any part of them may be in files. */
export class StateQueue {
  /** The number of states, in memory and in files. */
  size = 0;
  /** Bytes in memory. */
  bytes = 0;
  /** A batch is a run of encoded states, and has the field `first`. A file of batches has the field `name`. */
  #entries: (QueuedBatch | StoredFile)[] = [];

  get files(): readonly StoredFile[] {
    return this.#entries.filter((entry) => "name" in entry);
  }

  /** Unlike `size`, it notices a batch or a file that was lost. */
  get isEmpty(): boolean {
    return this.#entries.length === 0;
  }

  push(batch: QueuedBatch): void {
    this.#entries.push(batch);
    this.#account(batch, 1);
  }

  /** Puts batches back at the front. */
  putBack(batches: readonly QueuedBatch[]): void {
    if (batches.length > 0) this.#entries = [...batches, ...this.#entries];
    for (const batch of batches) this.#account(batch, 1);
  }

  /** Removes batches of about `bytes` bytes from the front, and returns them. Files among them are read and deleted. */
  take(bytes: number, disk: Disk | undefined): readonly QueuedBatch[] {
    let end = 0;
    for (let bytesLeft = bytes; bytesLeft > 0 && end < this.#entries.length; end++) {
      const entry = this.#entries[end];
      bytesLeft -= "name" in entry ? entry.bytes : entry.bytes.length;
    }
    const taken: QueuedBatch[] = [];
    for (const entry of this.#entries.splice(0, end)) {
      if ("first" in entry) {
        taken.push(entry);
        this.#account(entry, -1);
        continue;
      }
      invariant(disk !== undefined, "a queue with files has a disk");
      for (const batch of batchesIn(disk.read(entry))) {
        taken.push(batch);
        this.size -= batch.count;
      }
      disk.remove(entry);
    }
    return taken;
  }

  /** Like `take`, but it ends with the batch that reaches `bytes`, wherever the files end. */
  takeExactly(bytes: number, disk: Disk | undefined): readonly QueuedBatch[] {
    const taken: QueuedBatch[] = [];
    let [bytesLeft, end] = [bytes, 0];
    while (bytesLeft > 0 && (end < taken.length || !this.isEmpty)) {
      if (end === taken.length) for (const batch of this.take(bytesLeft, disk)) taken.push(batch);
      bytesLeft -= taken[end++].bytes.length;
    }
    this.putBack(taken.splice(end));
    return taken;
  }

  /** Moves all batches to files of about `fileBytes`; returns the number of their states. */
  spill(disk: FileSink, fileBytes: number): number {
    const files: StoredFile[] = [];
    let [batches, bytes, states]: [QueuedBatch[], number, number] = [[], 0, 0];
    const flush = (): void => {
      if (batches.length > 0) files.push(disk.write("queue", partsOf(batches)));
      [batches, bytes] = [[], 0];
    };
    for (const entry of this.#entries) {
      if ("name" in entry || bytes >= fileBytes) flush();
      if ("name" in entry) files.push(entry);
      else {
        batches.push(entry);
        bytes += entry.bytes.length;
        states += entry.count;
      }
    }
    flush();
    this.#entries = files;
    this.bytes = 0;
    return states;
  }

  /** Adds a batch in memory to `size` and `bytes`, or subtracts it. */
  #account({ count, bytes }: QueuedBatch, sign: 1 | -1): void {
    this.size += sign * count;
    this.bytes += sign * bytes.length;
  }
}

/** Yields the contents of a queue file: a header and the bytes of each batch. */
export function* partsOf(batches: readonly QueuedBatch[]): Generator<Uint8Array> {
  const header = new ByteWriter();
  for (const { first, count, bytes } of batches) {
    header.position(first);
    header.count(count);
    header.count(bytes.length);
    yield header.take();
    yield bytes;
  }
}

/** Yields the batches of a queue file. */
export function* batchesIn(file: Uint8Array): Generator<QueuedBatch> {
  for (const reader = new ByteReader(file, 0); reader.at < file.length;)
    yield { first: reader.position(), count: reader.count(), bytes: reader.block() };
}
