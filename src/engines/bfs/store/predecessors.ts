import { ByteReader, type ByteWriter } from "./byte-writer.ts";
import { type Disk, type FileSink, readPart, type StoredFile } from "../disk/disk.ts";

export const linkBytes = 14;
const pageBytes = linkBytes << 12;
const pagesPerFile = 64;

/** Writes the link of a state: its fingerprint, and the position of its predecessor, -1 for an initial state. */
export function writeLink(writer: ByteWriter, low: number, high: number, parent: number): void {
  writer.word(low);
  writer.word(high);
  writer.position(parent + 1);
}

/** Like `writeLink`, for the link with this index in a buffer that has room. */
export function setLink(links: DataView, index: number, low: number, high: number, parent: number): void {
  const at = index * linkBytes;
  links.setInt32(at, low, true);
  links.setInt32(at + 4, high, true);
  links.setInt32(at + 8, parent + 1, true);
  links.setUint16(at + 12, (parent + 1) / 2 ** 32, true);
}

/** Returns the two words of each link's fingerprint. */
export function fingerprintsOf(links: Uint8Array): Int32Array {
  const view = new DataView(links.buffer, links.byteOffset, links.length);
  const words = new Int32Array((2 * links.length) / linkBytes);
  for (let i = 0, at = 0; at < links.length; at += linkBytes) {
    words[i++] = view.getInt32(at, true);
    words[i++] = view.getInt32(at + 4, true);
  }
  return words;
}

/** The links of all states in the order in which they were queued; the index of its link is a state's position. They
 *  suffice to rebuild a trace by running the spec along it, and to rebuild the fingerprint set from a checkpoint. */
export class Predecessors {
  /** The older links. */
  readonly files: StoredFile[] = [];
  /** Bytes of the newer links, which are in memory. */
  bytes = 0;
  #spilledBytes = 0;
  #pages: Uint8Array[] = [];

  get size(): number {
    return (this.#spilledBytes + this.bytes) / linkBytes;
  }

  append(links: Uint8Array): void {
    for (let done = 0; done < links.length;) {
      const at = this.bytes % pageBytes;
      if (at === 0) this.#pages.push(new Uint8Array(pageBytes));
      const part = links.subarray(done, done + pageBytes - at);
      this.#pages[this.#pages.length - 1].set(part, at);
      this.bytes += part.length;
      done += part.length;
    }
  }

  /** Adds a file of links, which precede all those in memory. */
  appendFile(file: StoredFile): void {
    this.files.push(file);
    this.#spilledBytes += file.bytes;
  }

  spill(disk: FileSink): void {
    while (this.bytes > 0) {
      const pages = this.#pages.slice(0, pagesPerFile).map((page, i) => page.subarray(0, this.bytes - i * pageBytes));
      const file = disk.write("states", pages);
      this.appendFile(file);
      this.bytes -= file.bytes;
      this.#pages = this.#pages.slice(pagesPerFile);
    }
  }

  /** Returns the first word of each fingerprint on the path from an initial state to the state at `position`. */
  pathTo(position: number, disk?: Disk): readonly number[] {
    const path: number[] = [];
    for (let at = position; at >= 0;) {
      const link = this.#linkAt(at * linkBytes - this.#spilledBytes, disk);
      path.push(link.word());
      link.word();
      at = link.position() - 1;
    }
    return path.reverse();
  }

  /** Returns the two words of the fingerprint of the state at `position`. */
  fingerprintAt(position: number, disk?: Disk): readonly [low: number, high: number] {
    const link = this.#linkAt(position * linkBytes - this.#spilledBytes, disk);
    return [link.word(), link.word()];
  }

  /** `offset` counts from the first byte in memory, so it is negative for the files. */
  #linkAt(offset: number, disk: Disk | undefined): ByteReader {
    if (offset >= 0 || disk === undefined)
      return new ByteReader(this.#pages[Math.floor(offset / pageBytes)], offset % pageBytes);
    let [index, at] = [this.files.length, offset];
    while (at < 0) at += this.files[--index].bytes;
    const link = new Uint8Array(linkBytes);
    readPart(disk, this.files[index], at, link);
    return new ByteReader(link, 0);
  }
}
