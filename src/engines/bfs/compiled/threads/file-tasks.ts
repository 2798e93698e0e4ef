// Writing a file of the queue or the links, with its digest, as a task. The coordinator only copies its parts to shared
// memory. A file there has room for its digest, and then each part after its length. All begin at multiples of eight, since
// V8 would otherwise copy byte by byte.
import type { Disk, FileKind, FileSink, StoredFile } from "../../disk/disk.ts";

/** One task for each file, which lies between two offsets of the slots' memory. */
export interface FilePhase {
  readonly kind: "file";
  readonly count: number;
  readonly files: readonly { readonly path: string; readonly start: number; readonly end: number }[];
}

const digestBytes = 64;
const lengthBytes = 8;
const spaceFor = (bytes: number): number => lengthBytes + 8 * Math.ceil(bytes / 8);

/** With room for fewer files, the copies would cost more than the threads gain. */
const minFiles = 2;

interface PendingFile {
  readonly file: Omit<StoredFile, "digest"> & { digest: string };
  readonly parts: readonly Uint8Array[];
  readonly space: number;
}

/** Collects files. They exist at once, but have their contents and digests only after all `phases`. */
export class PendingFiles implements FileSink {
  readonly #disk: Disk;
  readonly #memory: SharedArrayBuffer;
  readonly #pending: PendingFile[] = [];

  constructor(disk: Disk, memory: SharedArrayBuffer) {
    this.#disk = disk;
    this.#memory = memory;
  }

  write(kind: FileKind, contents: Iterable<Uint8Array>): StoredFile {
    const parts = [...contents];
    const space = parts.reduce((sum, { length }) => sum + spaceFor(length), digestBytes);
    if (minFiles * space > this.#memory.byteLength) return this.#disk.write(kind, parts);
    const bytes = parts.reduce((sum, { length }) => sum + length, 0);
    const file = { ...this.#disk.reserve(bytes, kind) };
    this.#pending.push({ file, parts, space });
    return file;
  }

  /** Yields a phase for as many files as the memory holds. The caller runs each before it asks for the next. */
  *phases(): Generator<FilePhase, void> {
    const pending = this.#pending;
    while (pending.length > 0) {
      const files: FilePhase["files"][number][] = [];
      for (let start = 0; files.length < pending.length;) {
        const { file, parts, space } = pending[files.length];
        if (start + space > this.#memory.byteLength) break;
        this.#copy(parts, start);
        files.push({ path: this.#disk.pathOf(file), start, end: start + space });
        start += space;
      }
      yield { kind: "file", count: files.length, files };
      for (const [i, { file }] of pending.splice(0, files.length).entries())
        file.digest = String.fromCharCode(...new Uint8Array(this.#memory, files[i].start, digestBytes));
    }
  }

  #copy(parts: readonly Uint8Array[], start: number): void {
    const [bytes, words] = [new Uint8Array(this.#memory), new Int32Array(this.#memory)];
    let at = start + digestBytes;
    for (const part of parts) {
      words[at / 4] = part.length;
      bytes.set(part, at + lengthBytes);
      at += spaceFor(part.length);
    }
  }
}

/** The task of one file. */
export function writeFile(
  { path, start, end }: FilePhase["files"][number],
  memory: SharedArrayBuffer,
  fill: Disk["fill"],
): void {
  const words = new Int32Array(memory);
  const parts: Uint8Array[] = [];
  for (let at = start + digestBytes; at < end; at += spaceFor(words[at / 4]))
    parts.push(new Uint8Array(memory, at + lengthBytes, words[at / 4]));
  new Uint8Array(memory, start).set(new TextEncoder().encode(fill(path, parts)));
}
