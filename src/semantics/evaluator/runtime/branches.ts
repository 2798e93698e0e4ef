// The runtime support for skipping undefined values. The generated code catches each `Failure` (an evaluation error)
// and passes it here, where it is kept until it is known whether it matters.
import { noSpan } from "../../../base/span.ts";
import type { Value } from "../../../core/value/value.ts";
import { isUndefinedValue } from "../evaluation-error.ts";
import { demand } from "./demand.ts";
import { Failure } from "./failure.ts";

/** The state under construction, with undefined for a variable that is not assigned yet. */
type Next = (Value | undefined)[];

/** The state at the start of a branch, which a failure restores. `applied` is `demand.applied`. */
interface Start {
  readonly next: Next;
  readonly applied: boolean;
}

const isUndefined = (failure: Failure): boolean => isUndefinedValue(failure.diagnose(noSpan));

/** Handles an error in an operand of a connective or quantifier. If it is about an undefined value, this returns the
 *  first such error so far, and restores `demand.applied`. Any other error is rethrown. */
export function excused(thrown: unknown, first: Failure | null, applied: boolean): Failure {
  if (!(thrown instanceof Failure && isUndefined(thrown))) throw thrown;
  demand.applied = applied;
  return first ?? thrown;
}

/** The branches of a search in which a failure ends only its own branch; see NOTE(undefined values). */
export class Branches {
  readonly #next: Next;
  /** The failure to report: the first fatal one, or else the first undefined value. */
  #first: { readonly failure: Failure; readonly isUndefined: boolean } | null = null;

  constructor(next: Next) {
    this.#next = next;
  }

  /** Runs a search to its end, and then throws its first fatal failure, or else its first undefined value. */
  search(run: () => void): void {
    const outer = this.#first;
    this.#first = null;
    try {
      run();
      this.#throwFirst();
    } finally {
      this.#first = outer;
    }
  }

  /** Starts a branch. The result is passed to `end` if the branch fails. */
  open(): Start {
    return { next: this.#next.slice(), applied: demand.applied };
  }

  /** Undoes the assignments of a failed branch. Rethrows anything that is not a `Failure`. */
  end(thrown: unknown, { next, applied }: Start): void {
    if (!(thrown instanceof Failure)) throw thrown;
    this.#next.splice(0, Infinity, ...next);
    demand.applied = applied;
    if (this.#first?.isUndefined === false) return;
    const failed = { failure: thrown, isUndefined: isUndefined(thrown) };
    if (this.#first === null || !failed.isUndefined) this.#first = failed;
  }

  #throwFirst(): void {
    if (this.#first !== null) throw this.#first.failure;
  }
}
