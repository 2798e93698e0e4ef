import type { Verdict } from "../../eval/verdict/verdict.ts";
import { causeOf } from "./cause-of.ts";

/** The errors of independent searches. Invariant: at most `maxErrors`, all of different causes, each from the search
 *  that reported its cause first. */
export class MergedErrors {
  /** The searches that are still minimizing one of these errors. */
  readonly minimizing = new Set<number>();
  /** By search and index, since minimization can change a cause. */
  readonly #errors = new Map<string, Verdict>();
  readonly #maxErrors: number;

  constructor(maxErrors: number) {
    this.#maxErrors = maxErrors;
  }

  /** In the order of their discovery. */
  get verdicts(): readonly Verdict[] {
    return [...this.#errors.values()];
  }

  get isFull(): boolean {
    return this.#errors.size >= this.#maxErrors;
  }

  /** Records all errors that a search has found so far. `isMinimizing`: the last one may still get shorter. */
  update(search: number, found: readonly Verdict[], isMinimizing: boolean): void {
    for (const [index, verdict] of found.entries()) {
      const key = `${search} ${index}`;
      const isTaken = [...this.#errors].some(([other, error]) => other !== key && causeOf(error) === causeOf(verdict));
      if (!isTaken && (this.#errors.has(key) || !this.isFull)) this.#errors.set(key, verdict);
    }
    if (isMinimizing && this.#errors.has(`${search} ${found.length - 1}`)) this.minimizing.add(search);
    else this.minimizing.delete(search);
  }
}
