import { unlessUnsupported } from "../../proofs/inference/unless-unsupported.ts";
import { abandonAfter, type Budget, workwatch } from "../../runtime/index.ts";

/** So many work seconds from now on, for computations that cannot poll a budget. */
export class WorkShare {
  readonly #budget: Budget;
  readonly #seconds: number;
  readonly #worked = workwatch();
  /** Whether a computation was abandoned or skipped for lack of work. */
  isSpent = false;

  constructor(budget: Budget, seconds: number) {
    this.#budget = budget;
    this.#seconds = seconds;
  }

  /** Whether the work or the budget is spent. */
  isOver(): boolean {
    this.isSpent ||= this.#worked() >= this.#seconds;
    return this.isSpent || this.#budget.spent() !== null;
  }

  /** Like `run`, for a machine that polls `isOver`. That leaves its tables intact, which abandoning it might not. */
  encode<T>(compute: () => T): T | undefined {
    return this.isOver() ? undefined : unlessUnsupported(compute);
  }

  /** Returns undefined if the work runs out, or the spec is not supported. */
  run<T>(compute: () => T): T | undefined {
    const seconds = this.#seconds - this.#worked();
    const mayRun = !this.isSpent && seconds > 0 && this.#budget.spent() === null;
    const result = mayRun ? abandonAfter(seconds, () => [unlessUnsupported(compute)]) : undefined;
    this.isSpent = result === undefined;
    return result?.[0];
  }
}
