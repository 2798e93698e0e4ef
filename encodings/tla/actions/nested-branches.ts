/** One element shows the rate of the others only if it has used this part of the limit. A few elements that pass a guard
 *  often come first, and are all there is to do. */
const minSample = 0.1;

/** Counts the branches of the choices from sets in the state inside an outermost one. It affects only the size of the
 *  formula; see `Limits.nestedBranches`. */
export class NestedBranches {
  /** Once true, it stays true. */
  areTooMany = false;
  readonly #limit: number;
  readonly #limitPerElement: number;
  #total = 0;
  #ofElement = 0;

  /** `elements`: the cells of the outermost set. */
  constructor(limit: number, elements: number) {
    this.#limit = limit;
    this.#limitPerElement = limit * Math.max(minSample, 1 / elements);
  }

  /** Starts the count for another element of the outermost set. */
  nextElement(): void {
    this.#ofElement = 0;
  }

  add(branches: number): void {
    this.#total += branches;
    this.#ofElement += branches;
    this.areTooMany ||= this.#total > this.#limit || this.#ofElement > this.#limitPerElement;
  }
}
