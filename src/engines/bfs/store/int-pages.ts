/** A table of the state graph grows by pages of `1 << pageShift` rows, so it is never copied, and has no spare half. */
export const pageShift = 16;
export const pageMask = (1 << pageShift) - 1;

/** Returns the capacity that follows a full one. The first page doubles until it has the size of the others. */
export const grownCapacity = (rows: number): number => Math.min(Math.max(256, 2 * rows), rows + pageMask + 1);

/** A list of 32-bit integers in pages. */
export class IntPages {
  length = 0;
  #capacity = 0;
  readonly #pages: Int32Array[] = [];

  get bytes(): number {
    return 4 * this.#capacity;
  }

  /** Precondition: `index < length`. */
  at(index: number): number {
    return this.#pages[index >> pageShift][index & pageMask];
  }

  push(word: number): void {
    const index = this.length++;
    if (index === this.#capacity) this.#grow(index);
    this.#pages[index >> pageShift][index & pageMask] = word;
  }

  #grow(rows: number): void {
    this.#capacity = grownCapacity(rows);
    const page = new Int32Array(Math.min(this.#capacity, pageMask + 1));
    page.set(this.#pages[rows >> pageShift] ?? []);
    this.#pages[rows >> pageShift] = page;
  }
}
