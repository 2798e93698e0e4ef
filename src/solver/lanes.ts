// A solver pool ("lanes") for batches of independent queries, such as the obligations of an induction.
import { tuning, workwatch } from "../runtime/index.ts";
import type { Term } from "./term/term-table.ts";
import { Slots } from "../base/slots.ts";
import type { Answer, CheckLimits, Solver } from "./solver.ts";

export interface LanesOptions {
  /** Creates another solver over the same table; if `isApart`, it runs in a thread of its own. */
  readonly more: (isApart: boolean) => Promise<Solver>;
  /** The maximum number of solvers that run in parallel. */
  readonly size: number;
  /** Work seconds in which the first solver works alone: small queries are answered sooner than a thread starts. */
  readonly secondsAlone: number;
}

/** Answers a query with this solver. It must pass `limits` to each check. */
type QueryRunner<Q> = (query: Q, solver: Solver, limits: CheckLimits) => Promise<void>;

/** An additional solver, and the number of assertions that it has received. */
interface PooledSolver {
  readonly solver: Solver;
  known: number;
}

/**
 * A pool of solvers over one term table. The first answers single queries; batches of independent queries are
 * distributed over all of them.
 */
export class Lanes {
  readonly #first: Solver;
  readonly #options: LanesOptions;
  /** The additional solvers, which start on demand and receive the assertions lazily. */
  readonly #others: PooledSolver[] = [];
  readonly #workSeconds = workwatch();
  #witness: PooledSolver | undefined;
  readonly #asserted: Term[] = [];

  constructor(first: Solver, options: LanesOptions) {
    this.#first = first;
    this.#options = options;
  }

  /** The name to report: that of a solver other than the SAT solver, if one was used. */
  get name(): string {
    const names = [this.#first, ...this.#others.map(({ solver }) => solver)].map(({ name }) => name);
    return names.find((name) => name !== "talus-sat") ?? this.#first.name;
  }

  /** The total solving time of the pool. */
  get seconds(): number {
    return [this.#first, ...this.#others.map(({ solver }) => solver)].reduce(
      (sum, solver) => sum + (solver.statistics().seconds ?? 0),
      0,
    );
  }

  assert(term: Term): void {
    this.#asserted.push(term);
    this.#first.assert(term);
  }

  check(assumptions: readonly Term[], limits: CheckLimits): Promise<Answer> {
    return this.#first.check(assumptions, limits);
  }

  /** Calls `answer` with each query and a solver for it. The first solver works alone until starting threads is worth
   *  it. */
  async each<Q>(queries: readonly Q[], answer: QueryRunner<Q>): Promise<void> {
    const { size, secondsAlone } = this.#options;
    const parallelFrom =
      this.#others.length > 0 ? 0 : Math.max(secondsAlone, this.#workSeconds() + tuning.solvers.poolStart);
    for (const [i, query] of queries.entries()) {
      if (size > 1 && i + 1 < queries.length && this.#workSeconds() >= parallelFrom)
        return this.#distribute(queries.slice(i), answer);
      await answer(query, this.#first, {});
    }
  }

  /** The solvers work in parallel, but this thread serves them in a fixed rotation, one reply at a time. So timing
   *  affects neither their queries, nor the lemmas that they see, nor the work that is charged. */
  async #distribute<Q>(pending: Q[], answer: QueryRunner<Q>): Promise<void> {
    const baton = new Slots(1);
    const passTurn = (): Promise<void> => {
      baton.release();
      return baton.take();
    };
    // a solver that runs in this thread would keep it from serving the others
    const firstCount = this.#first.isApart === true ? 1 : 0;
    const workers = Array.from({ length: Math.min(pending.length, this.#options.size) }, async (_, i) => {
      await baton.take();
      try {
        const solver = i < firstCount ? this.#first : await this.#other(i - firstCount);
        for (let query = pending.shift(); query !== undefined; query = pending.shift())
          await answer(query, solver, { passTurn });
      } finally {
        pending.length = 0; // after an error, the other solvers take no new work
        baton.release();
      }
    });
    // all solvers must be idle before the first error is thrown
    await Promise.allSettled(workers);
    await Promise.all(workers);
  }

  /**
   * Returns a separate solver that gets no queries from the pool, so its models depend only on the caller's queries.
   */
  async witness(): Promise<Solver> {
    this.#witness ??= { solver: await this.#options.more(false), known: 0 };
    return this.#synchronized(this.#witness);
  }

  /** Returns additional solver number `i`, and starts it if necessary. */
  async #other(i: number): Promise<Solver> {
    return this.#synchronized((this.#others[i] ??= { solver: await this.#options.more(true), known: 0 }));
  }

  /** Sends a solver the assertions that it has not received yet, and returns it. */
  #synchronized(pooled: PooledSolver): Solver {
    for (const term of this.#asserted.slice(pooled.known)) pooled.solver.assert(term);
    pooled.known = this.#asserted.length;
    return pooled.solver;
  }

  dispose(): void {
    this.#first.dispose();
    for (const { solver } of this.#others) solver.dispose();
    this.#witness?.solver.dispose();
  }
}
