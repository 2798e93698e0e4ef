// The interface between the breadth-first search and its files. The search spills (moves data to disk) when memory is
// short, and saves checkpoints. disk-folder.node.ts implements it.
import { type CutShort, LimitReached } from "../../../runtime/index.ts";

/** The contents of a file: queued states, the links of visited states, dictionaries of values, or a table of the state
 *  graph. */
export type FileKind = "queue" | "states" | "values" | "graph";

/** A file is written once and never changed. */
export interface StoredFile {
  readonly name: string;
  readonly bytes: number;
  /** The SHA-256 digest. It is empty for a file of fingerprints, which no checkpoint contains. */
  readonly digest: string;
}

/** Random access to a file, for one thread. */
export interface OpenFile {
  read(into: Uint8Array | Uint32Array, bytes: number, position: number): void;
  write(words: Uint32Array, position: number): void;
  close(): void;
}

/** The folder that a search spills to. All methods throw `DiskFailure`, but a failed deletion is tried again later. */
export interface Disk {
  /** The peak disk usage, in bytes. */
  readonly peakBytes: number;
  /** Names the folder and its limit. */
  describe(): string;
  /** Writes a new file. Each part is written before the next is requested, so the parts may share memory. */
  write(kind: FileKind, parts: Iterable<Uint8Array>): StoredFile;
  /** Creates a file of this size, by default for fingerprints. Threads then `open` it with "r+", or `fill` it. */
  reserve(bytes: number, kind?: FileKind): StoredFile;
  /** Writes all contents of a reserved file, and returns their digest. Any thread may do so. */
  readonly fill: (path: string, parts: Iterable<Uint8Array>) => string;
  /** Returns the whole file, after checking its digest. */
  read(file: StoredFile): Uint8Array;
  pathOf(file: StoredFile): string;
  readonly open: (path: string, flags?: "r" | "r+") => OpenFile;
  /** Removes a file. One that belongs to the last checkpoint stays until the next checkpoint is complete. */
  remove(file: StoredFile): void;
  /** Like `remove`, for all files. */
  release(): void;
  /** Removes all files, and the checkpoint. */
  clear(): void;
}

/** Fills `into` from a position of a file, without checking its digest. */
export function readPart(disk: Disk, file: StoredFile, position: number, into: Uint8Array): void {
  const reader = disk.open(disk.pathOf(file));
  try {
    reader.read(into, into.length, position);
  } finally {
    reader.close();
  }
}

/** Takes the files of the queue and the links. Their parts never change, so it may write them later. */
export type FileSink = Pick<Disk, "write">;

/** The disk is full, its limit is reached, or a file cannot be read. */
export class DiskFailure extends LimitReached {
  constructor(message: string) {
    super("memory");
    this.message = message;
  }

  override verdict(depth: number): CutShort {
    return { kind: "unknown", depth, reason: "incomplete", cause: "disk", detail: this.message };
  }
}
