import type { Solver } from "../../solver/index.ts";
import type { Term } from "../../solver/term/term-table.ts";

/** A second solver, made on demand. It gets the assertions of the first and none of its queries, so its models depend
 *  only on its caller's. It can go back to fewer assertions, and can be used again after `dispose`. */
export class Witness {
  readonly #create: () => Promise<Solver>;
  readonly #assertions: Term[] = [];
  #solver: Solver | null = null;
  #sent = 0;

  constructor(create: () => Promise<Solver>) {
    this.#create = create;
  }

  assert(t: Term): void {
    this.#assertions.push(t);
  }

  /** Returns a function that gives a solver with exactly the assertions so far. It is valid until the next one is given. */
  snapshot(): () => Promise<Solver> {
    const count = this.#assertions.length;
    return async () => {
      if (this.#sent > count) this.dispose();
      this.#solver ??= await this.#create();
      for (; this.#sent < count; this.#sent++) this.#solver.assert(this.#assertions[this.#sent]);
      return this.#solver;
    };
  }

  dispose(): void {
    this.#solver?.dispose();
    this.#solver = null;
    this.#sent = 0;
  }
}
