import { invariant } from "../base/invariant.ts";
import type { Run } from "./run/options.ts";
import { Scheduler } from "../runtime/scheduler.ts";
import { afterEvent, type Attempt, bareAttempt } from "./attempt.ts";
import type { Request, StrategyExecutor } from "./executors.ts";
import { isLast, type StrategyEvent } from "./strategy.ts";
import { vetoProofs } from "./veto-proofs.ts";

/**
 * The scheduling decisions of a portfolio. They may read the attempts and the time of the schedule, but never a clock.
 */
export interface Policy<Name extends string> {
  /** Returns the second of the schedule at which the run is over: 0 for now, `Infinity` for not yet. */
  readonly endsAt: (portfolio: Portfolio<Name>) => number;
  /** Returns the current weight of a strategy. */
  readonly weight: (portfolio: Portfolio<Name>, name: Name) => number;
  /** Returns the threads that an elastic strategy can use now; undefined for one that keeps those of its options. */
  readonly elasticThreads?: (portfolio: Portfolio<Name>, name: Name) => number | undefined;
  /** Returns the processors whose work the next round waits for; default: all. */
  readonly processors?: (portfolio: Portfolio<Name>) => number;
  /** Whether more threads may run than there are processors. */
  readonly isEager?: boolean;
  /** Whether all strategies start now, whatever their delays. */
  readonly isUrgent?: (portfolio: Portfolio<Name>) => boolean;
  /** Called after each event; may start and cancel strategies. */
  readonly react?: (portfolio: Portfolio<Name>, attempt: Attempt<Name>, event: StrategyEvent) => void;
}

/**
 * Runs strategies concurrently under one scheduler, and records what each has found so far as its `Attempt`. The policy
 * makes all decisions, and the executor determines where a strategy runs.
 */
export class Portfolio<Name extends string> {
  readonly #scheduler: Scheduler<StrategyEvent>;
  readonly #executor: StrategyExecutor<Name>;
  readonly #policy: Policy<Name>;
  readonly #attempts = new Map<Name, Attempt<Name>>();
  readonly #cancels = new Map<Name, () => void>();

  constructor(executor: StrategyExecutor<Name>, policy: Policy<Name>, workers: number, run: Pick<Run, "budget">) {
    const processors = (): number => policy.processors?.(this) ?? Infinity;
    this.#scheduler = new Scheduler({ workers, isEager: policy.isEager, processors, budget: run.budget });
    this.#executor = executor;
    this.#policy = policy;
  }

  /** The attempts in the order in which their strategies were added, with `vetoProofs` applied. */
  get attempts(): readonly Attempt<Name>[] {
    return vetoProofs([...this.#attempts.values()]);
  }

  /** The time of the schedule. It advances with counted work, so it does not depend on the load of the machine. */
  get seconds(): number {
    return this.#scheduler.seconds;
  }

  /**
   * Schedules a strategy to start after `delay` seconds. `attempt` is its initial state, such as that of an earlier
   * start.
   */
  add(request: Request<Name>, delay: number, attempt = bareAttempt(request.strategy.name)): void {
    const { strategy } = request;
    const elasticThreads = (): number | undefined => this.#policy.elasticThreads?.(this, strategy.name);
    this.#attempts.set(strategy.name, { ...attempt, isRunning: true });
    const cancel = this.#scheduler.add({
      delay,
      isUrgent: () => this.#policy.isUrgent?.(this) === true,
      start: (listener) => this.#executor(request, listener),
      weight: () => this.#policy.weight(this, strategy.name),
      threads: () => elasticThreads() ?? request.threads ?? 1,
      isElastic: elasticThreads() !== undefined,
      onEvent: (event, at) => this.#receive(strategy.name, event, at),
    });
    this.#cancels.set(strategy.name, cancel);
  }

  /** Ends a strategy that can add nothing, if it is running. Its attempt keeps what it has found. */
  cancel(name: Name): void {
    const attempt = this.#attempts.get(name);
    if (attempt?.isRunning === true) this.#attempts.set(name, { ...attempt, isRunning: false, seconds: this.seconds });
    this.#cancels.get(name)?.();
  }

  /** Returns the attempts after all strategies have stopped. Those that were cut off have `isRunning`. */
  async run(): Promise<readonly Attempt<Name>[]> {
    await this.#scheduler.run(() => this.#policy.endsAt(this));
    return this.attempts;
  }

  #receive(name: Name, event: StrategyEvent, at: number): void {
    const before = this.#attempts.get(name);
    invariant(before !== undefined, "a strategy that emits was added");
    const attempt = event.kind === "note" ? before : afterEvent(before, event, this.seconds, at);
    this.#attempts.set(name, attempt);
    if (isLast(event)) this.cancel(name);
    this.#policy.react?.(this, attempt, event);
  }
}
