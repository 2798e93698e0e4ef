import { tuning, workwatch } from "../runtime/index.ts";
import { quantifiedSolver } from "./quantified.node.ts";
import type { QuantifiedSolver } from "./quantified.ts";

/** Solvers for quantified formulas, each in its own thread. A query runs in a fresh context under a step limit, so its
 *  answer depends neither on the solver that gets it nor on the size of the pool. */
export class QuantifiedPool {
  readonly #signal: AbortSignal;
  readonly #size: number;
  readonly #secondsAlone: number;
  readonly #solvers: QuantifiedSolver[] = [];
  readonly #worked = workwatch();

  /** `secondsAlone`: work seconds before a second thread starts. */
  constructor(signal: AbortSignal, size: number, secondsAlone: number) {
    this.#signal = signal;
    this.#size = size;
    this.#secondsAlone = Math.max(secondsAlone, tuning.solvers.poolStart);
  }

  /** Calls `run` with each task and a solver that is reserved for it meanwhile. Calls of `each` must not overlap. */
  async each<T>(tasks: readonly T[], run: (task: T, solver: QuantifiedSolver) => Promise<void>): Promise<void> {
    const open = [...tasks];
    const serve = async (index: number, shouldContinue: () => boolean = () => true): Promise<void> => {
      try {
        while (open.length > 0 && shouldContinue()) {
          const [task] = open.splice(0, 1);
          await run(task, (this.#solvers[index] ??= await quantifiedSolver(this.#signal)));
        }
      } catch (error) {
        open.length = 0;
        throw error;
      }
    };
    await serve(0, () => this.#worked() < this.#secondsAlone);
    const workers = Array.from({ length: Math.min(this.#size, open.length) }, (_, index) => serve(index));
    await Promise.allSettled(workers);
    await Promise.all(workers);
  }

  dispose(): void {
    this.#solvers.forEach((solver) => solver.dispose());
  }
}
