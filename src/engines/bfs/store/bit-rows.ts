import { grownCapacity, pageMask, pageShift } from "./int-pages.ts";

/** A growing table of bits, in pages. A row arrives as `width` words of 32 bits, and short rows share a word. */
export class BitRows {
  readonly width: number;
  /** A word holds `1 << #shift` rows. */
  readonly #shift: number;
  #rows = 0;
  #capacity = 0;
  readonly #pages: Int32Array[] = [];

  constructor(bits: number) {
    this.width = Math.ceil(bits / 32);
    this.#shift = bits > 16 ? 0 : 5 - Math.ceil(Math.log2(Math.max(1, bits)));
  }

  get bytes(): number {
    return 4 * this.width * (this.#capacity / (1 << this.#shift));
  }

  /** Appends the row that starts at `words[at]`. Precondition: it has no bit beyond those of a row. */
  push(words: Int32Array, at: number): void {
    const row = this.#rows;
    this.pushZeros();
    const page = this.#pages[row >> pageShift];
    const start = this.#startOf(row);
    for (let i = 0; i < this.width; i++) page[start + i] |= words[at + i] << this.#offsetOf(row);
  }

  pushZeros(): void {
    const row = this.#rows++;
    if (row < this.#capacity) return;
    this.#capacity = grownCapacity(row);
    const page = new Int32Array((Math.min(this.#capacity, pageMask + 1) >> this.#shift) * this.width);
    page.set(this.#pages[row >> pageShift] ?? []);
    this.#pages[row >> pageShift] = page;
  }

  /** Whether the bit is set; false beyond the last row. */
  has(row: number, bit: number): boolean {
    return row < this.#rows && (this.wordOf(row, bit >> 5) & (1 << bit)) !== 0;
  }

  /** Returns a word of a row, whose bits beyond the row are arbitrary. Precondition: both exist. */
  wordOf(row: number, index: number): number {
    return this.#pages[row >> pageShift][this.#startOf(row) + index] >> this.#offsetOf(row);
  }

  #startOf(row: number): number {
    return ((row & pageMask) >> this.#shift) * this.width;
  }

  #offsetOf(row: number): number {
    return (row << (5 - this.#shift)) & 31;
  }
}
