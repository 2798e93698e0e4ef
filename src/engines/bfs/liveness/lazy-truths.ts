/** A page has the truths of `1 << pageShift` places, at two bits each. */
const pageShift = 13;
const pageBytes = 1 << (pageShift - 2);

/** The known truths of one atom, by node or by edge. A page is allocated with its first truth. */
export class LazyTruths {
  bytes = 0;
  readonly #pages: (Uint8Array | null)[] = [];

  get(place: number): boolean | undefined {
    const page = place >> pageShift < this.#pages.length ? this.#pages[place >> pageShift] : null;
    const code = page === null ? 0 : (page[(place >> 2) & (pageBytes - 1)] >> (2 * (place & 3))) & 3;
    return code === 0 ? undefined : code === 2;
  }

  /** Precondition: the truth at this place is not known. */
  set(place: number, truth: boolean): void {
    const index = place >> pageShift;
    while (this.#pages.length <= index) this.#pages.push(null);
    if (this.#pages[index] === null) this.bytes += pageBytes;
    const page = (this.#pages[index] ??= new Uint8Array(pageBytes));
    page[(place >> 2) & (pageBytes - 1)] |= (truth ? 2 : 1) << (2 * (place & 3));
  }
}
