import { type Budget, checkpoint, linkedSignal, workwatch } from "./budget.ts";
import type { Running } from "./executor.ts";
import { runInline } from "./run-inline.ts";
import { tuning } from "./tuning.ts";

/** A second way to compute a result. */
export interface RivalTask<T> {
  readonly run: (budget: Budget) => Promise<T>;
  /** Whether its result makes the main computation needless. */
  readonly isDecisive: (result: T) => boolean;
  /** Positive while it is ahead of the main computation, and negative while it is behind. */
  readonly lead: () => number;
}

/**
 * Interleaves a main computation with a rival, in one thread and by counted work. The rival does not exist until the main
 * computation passes a checkpoint with a budget from `withTurns`. It then gets a first turn, and after that a share of the
 * work that depends on its lead. Neither is restarted.
 */
export class Rival<T> {
  /** The budget of the main computation. It is cancelled once the rival has a decisive result. */
  readonly budget: Budget;
  readonly #outer: Budget;
  readonly #task: RivalTask<T>;
  readonly #won = new AbortController();
  /** The work of both. */
  readonly #total = workwatch();
  #running: Running | null = null;
  #outcome: Promise<T> | null = null;
  #worked = 0;
  #allowance: number = tuning.rival.firstTurn;
  /** The work of the main computation at the last turn. */
  #mainWork: number | null = null;
  #wake = (): void => {};

  constructor(budget: Budget, task: RivalTask<T>) {
    this.#outer = budget;
    this.#task = task;
    this.budget = budget.child({ signal: this.#won.signal });
  }

  get hasWon(): boolean {
    return this.#won.signal.aborted;
  }

  /** Returns a budget at whose checkpoints the rival takes its turns, while `isDue`. */
  withTurns(budget: Budget, isDue: () => boolean): Budget {
    const yielder = async (): Promise<void> => {
      await checkpoint(budget.signal);
      if (isDue()) await this.#takeTurn(budget);
    };
    // a source of its own, so that no reference to it stays with a long-lived signal
    const { signal } = new AbortController();
    return budget.child({ signal: linkedSignal(signal, signal, yielder) });
  }

  /** Returns the result of `main`, unless the rival has won, or is ahead when the budget has cut `main` short.
   *  Rethrows the errors of both. */
  async race(main: () => Promise<T>): Promise<T> {
    let result: T;
    let isAhead = false;
    try {
      result = await main();
      const isCutShort = this.#outer.spent() !== null && !this.#task.isDecisive(result);
      isAhead = this.#running !== null && isCutShort && this.#task.lead() > 0;
      // it must end by itself, to name the limit
      while (isAhead && this.#outcome === null) await this.#allow(Infinity);
    } finally {
      await this.#running?.stop();
    }
    return (this.hasWon || isAhead) && this.#outcome !== null ? this.#outcome : result;
  }

  async #takeTurn(budget: Budget): Promise<void> {
    const mainWork = this.#total() - this.#worked;
    const share = tuning.rival.advantage ** Math.sign(this.#task.lead());
    this.#allowance += share * (mainWork - (this.#mainWork ?? mainWork));
    this.#mainWork = mainWork;
    // in slices, since other tasks may be waiting for this thread
    while (this.#outcome === null && this.#worked < this.#allowance && budget.spent() === null) {
      await this.#allow(this.#worked + tuning.scheduler.slice);
      await checkpoint(budget.signal);
    }
  }

  /** Runs the rival until it has done this much work in all, or has ended. */
  #allow(seconds: number): Promise<void> {
    return new Promise((resolve) => {
      this.#wake = resolve;
      this.#running ??= this.#start();
      this.#running.allow(seconds);
    });
  }

  #start(): Running {
    const body = async (_emit: unknown, signal: AbortSignal): Promise<void> => {
      const outcome = this.#task.run(this.#outer.child({ signal }));
      const isFinal = await outcome.then(this.#task.isDecisive, () => true);
      this.#outcome = outcome;
      if (isFinal && !signal.aborted) this.#won.abort();
    };
    const worked = (seconds: number): void => {
      this.#worked = seconds;
      this.#wake();
    };
    return runInline<never>(body, { emit: () => {}, worked, ended: () => this.#wake() }, this.#outer.signal);
  }
}
