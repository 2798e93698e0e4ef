import type { Verdict } from "../../semantics/verdict/verdict.ts";
import { causeOf } from "./cause-of.ts";

/** Merges the errors that independent searches report. Invariant: there are at most `maxErrors`, all of different
 *  causes, and each comes from the search that reported its cause first. */
export class MergedErrors {
  /** The searches that are still minimizing one of these errors. */
  readonly minimizing = new Set<number>();
  /** The key is the search's number and the error's index in it. The cause cannot be the key, since minimization can
   *  change it. */
  readonly #errors = new Map<string, Verdict>();
  readonly #maxErrors: number;

  constructor(maxErrors: number) {
    this.#maxErrors = maxErrors;
  }

  /** The errors, in the order of their discovery. */
  get verdicts(): readonly Verdict[] {
    return [...this.#errors.values()];
  }

  get isFull(): boolean {
    return this.#errors.size >= this.#maxErrors;
  }

  /** Records all errors that a search has found so far. `isMinimizing` says that the last one may still get shorter. */
  update(search: number, found: readonly Verdict[], isMinimizing: boolean): void {
    for (const [index, verdict] of found.entries()) {
      const key = `${search} ${index}`;
      const isDuplicate = [...this.#errors].some(
        ([other, error]) => other !== key && causeOf(error) === causeOf(verdict),
      );
      if (!isDuplicate && (this.#errors.has(key) || !this.isFull)) this.#errors.set(key, verdict);
    }
    if (isMinimizing && this.#errors.has(`${search} ${found.length - 1}`)) this.minimizing.add(search);
    else this.minimizing.delete(search);
  }
}
