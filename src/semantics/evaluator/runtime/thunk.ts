import { demand } from "./demand.ts";
import type { Outcome } from "./lazy.ts";

/** An expression that is evaluated when its value is first asked for. */
export class Thunk {
  #compute: (() => Outcome) | null;
  #value: Outcome = false;

  constructor(compute: () => Outcome) {
    this.#compute = compute;
  }

  get(): Outcome {
    if (this.#compute !== null) {
      this.#value = this.#compute();
      this.#compute = null;
    }
    return this.#value;
  }

  /** The value, if it has been computed. */
  get known(): Outcome | undefined {
    return this.#compute === null ? this.#value : undefined;
  }

  /** The same as the function of an application, see NOTE(demand). */
  getApplied(): Outcome {
    if (this.#compute === null) return this.#value;
    const { applied } = demand;
    demand.applied = true;
    const value = this.get();
    demand.applied = applied;
    return value;
  }
}

/** An argument that is evaluated at each use; see `reboundByEnabled`. */
export class UncachedThunk extends Thunk {
  constructor(compute: () => Outcome) {
    super(compute);
    this.get = compute;
  }
}
