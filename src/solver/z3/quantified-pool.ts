import { workwatch } from "../../runtime/index.ts";
import { threadsAtOnce } from "../../runtime/threads-at-once.node.ts";
import { quantifiedSolver } from "./quantified.node.ts";
import type { QuantifiedSolver } from "./quantified.ts";

/** Starting another Z3 for first-order obligations costs this much, so the first one works alone for that long. */
const poolStart = 0.3;

/** Solvers for quantified formulas, each in its own thread. A query runs in a fresh context under a step limit, so its
 *  answer depends neither on the solver that gets it nor on the size of the pool. */
export class QuantifiedPool {
  readonly #signal: AbortSignal;
  readonly #size: number;
  readonly #secondsAlone: number;
  readonly #solvers: QuantifiedSolver[] = [];
  readonly #worked = workwatch();

  /** `size` is the maximum number of solvers. The first works alone for `secondsAlone` of counted work. */
  constructor(signal: AbortSignal, size: number, secondsAlone: number) {
    this.#signal = signal;
    this.#size = threadsAtOnce(size);
    this.#secondsAlone = Math.max(secondsAlone, poolStart);
  }

  /** Calls `run` with each task and a solver that is reserved for it meanwhile. Calls of `each` must not overlap. */
  async each<T>(tasks: readonly T[], run: (task: T, solver: QuantifiedSolver) => Promise<void>): Promise<void> {
    const pending = [...tasks];
    const serve = async (index: number, shouldContinue: () => boolean = () => true): Promise<void> => {
      try {
        while (pending.length > 0 && shouldContinue()) {
          const [task] = pending.splice(0, 1);
          await run(task, (this.#solvers[index] ??= await quantifiedSolver(this.#signal)));
        }
      } catch (error) {
        pending.length = 0; // the other solvers take no new tasks
        throw error;
      }
    };
    // easy batches are finished before a second thread would have started
    await serve(0, () => this.#worked() < this.#secondsAlone);
    const workers = Array.from({ length: Math.min(this.#size, pending.length) }, (_, index) => serve(index));
    // all solvers must be idle before the first error is thrown
    await Promise.allSettled(workers);
    await Promise.all(workers);
  }

  dispose(): void {
    this.#solvers.forEach((solver) => solver.dispose());
  }
}
