import { invariant } from "../../../base/invariant.ts";
import { tuning } from "../../../runtime/index.ts";
import { type Disk, readPart, type StoredFile } from "../disk/disk.ts";

/** A page has `1 << pageShift` rows. */
const pageShift = 14;
const pageRows = 1 << pageShift;
export const pageMask = pageRows - 1;

/** A table in files. Each has the words from `start` on. Where two overlap, the later one counts. */
export interface StoredTable {
  readonly rows: number;
  readonly parts: readonly { readonly file: StoredFile; readonly start: number }[];
}

/** A table of the state graph, to which rows are only appended. It grows by pages, so it is never copied, and has no spare
 *  half. Once a full page is in a file, it may leave the memory, and is read again on demand. */
export class PagedTable {
  /** The number of rows. */
  length = 0;
  /** Of the pages in memory. */
  bytes = 0;
  readonly #wordsPerRow: number;
  readonly #pages: (Int32Array | null)[] = [];
  #capacity = 0;
  #stored: StoredTable = { rows: 0, parts: [] };
  #disk: Disk | undefined;
  /** The pages in memory that may leave it, the oldest first; and the memory for them. */
  readonly #cached: number[] = [];
  #cacheBytes = Infinity;

  /** `wordsPerRow` is an integer, or the reciprocal of a power of two. */
  constructor(wordsPerRow: number) {
    this.#wordsPerRow = wordsPerRow;
  }

  get rowBytes(): number {
    return 4 * this.#wordsPerRow;
  }

  get stored(): StoredTable {
    return this.#stored;
  }

  /** Of the rows that no file has. */
  get unwrittenBytes(): number {
    return (this.length - this.#stored.rows) * this.rowBytes;
  }

  /** Writes the new rows to files. From then on, the pages that are in files take at most `cacheBytes` of memory. */
  spill(disk: Disk, cacheBytes: number): void {
    const { rows, parts } = this.#stored;
    const written = [...parts];
    const [end, fileWords] = [Math.ceil(this.length * this.#wordsPerRow), Math.ceil(tuning.disk.graphFileBytes / 4)];
    // the last word of the files may have gained rows
    for (let start = Math.floor(rows * this.#wordsPerRow); rows < this.length && start < end; start += fileWords)
      written.push({ file: disk.write("graph", this.#wordsBetween(start, Math.min(end, start + fileWords))), start });
    for (let page = rows >> pageShift; page < this.length >> pageShift; page++) this.#cached.push(page);
    this.#useFiles({ rows: this.length, parts: written }, disk, cacheBytes);
    while (this.#evict(0) !== null);
  }

  /** Makes an empty table continue a stored one. */
  restore(stored: StoredTable, disk: Disk, cacheBytes: number): void {
    this.#useFiles(stored, disk, cacheBytes);
    this.length = stored.rows;
    for (; this.#capacity < this.length; this.#capacity += pageRows) this.#pages.push(null);
    const fullPages = cacheBytes === Infinity ? 0 : this.length >> pageShift;
    for (let page = fullPages; page < this.#pages.length; page++) this.#load(page);
  }

  /** Returns the page of a row. It is valid until the next call. */
  protected pageOf(row: number): Int32Array {
    return this.#pages[row >> pageShift] ?? this.#load(row >> pageShift);
  }

  /** Appends a row of zeros, and returns its number. */
  protected addRow(): number {
    const row = this.length++;
    if (row === this.#capacity) this.#grow(row);
    return row;
  }

  get #pageWords(): number {
    return pageRows * this.#wordsPerRow;
  }

  #useFiles(stored: StoredTable, disk: Disk, cacheBytes: number): void {
    this.#stored = stored;
    this.#disk = disk;
    this.#cacheBytes = cacheBytes;
  }

  /** The first page doubles until it has the size of the others. */
  #grow(rows: number): void {
    this.#capacity = Math.min(Math.max(256, 2 * rows), rows + pageRows);
    const smaller = this.#pages[rows >> pageShift] ?? new Int32Array(0);
    const page = new Int32Array(Math.min(this.#capacity, pageRows) * this.#wordsPerRow);
    page.set(smaller);
    this.bytes += page.byteLength - smaller.byteLength;
    this.#pages[rows >> pageShift] = page;
  }

  *#wordsBetween(start: number, end: number): Generator<Uint8Array> {
    for (let at = start; at < end;) {
      const page = this.pageOf(Math.floor(at / this.#pageWords) * pageRows);
      const offset = at % this.#pageWords;
      const words = Math.min(end - at, this.#pageWords - offset);
      yield new Uint8Array(page.buffer, 4 * offset, 4 * words);
      at += words;
    }
  }

  #load(index: number): Int32Array {
    const disk = this.#disk;
    invariant(disk !== undefined, "a page that is not in memory is in a file");
    const isFull = index < this.#stored.rows >> pageShift;
    const page = (isFull ? this.#evict(1) : null) ?? new Int32Array(this.#pageWords);
    const first = index * page.length;
    for (const { file, start } of this.#stored.parts) {
      const from = Math.max(first, start);
      const to = Math.min(first + page.length, start + file.bytes / 4);
      if (from < to)
        readPart(disk, file, 4 * (from - start), new Uint8Array(page.buffer, 4 * (from - first), 4 * (to - from)));
    }
    if (isFull) this.#cached.push(index);
    this.bytes += page.byteLength;
    this.#pages[index] = page;
    return page;
  }

  /** Removes the oldest page unless the cache has room for so many more, and returns its memory. Two pages always stay, so
   *  that a sweep does not alternate between them. */
  #evict(more: number): Int32Array | null {
    const pages = this.#cached.length + more;
    const index = pages > 2 && 4 * pages * this.#pageWords > this.#cacheBytes ? this.#cached.shift() : undefined;
    if (index === undefined) return null;
    const page = this.#pages[index];
    this.#pages[index] = null;
    this.bytes -= 4 * this.#pageWords;
    return page;
  }
}
