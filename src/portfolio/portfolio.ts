import { invariant } from "../base/invariant.ts";
import { Scheduler, type SchedulerOptions } from "../runtime/scheduler.ts";
import { afterEvent, type Attempt, bareAttempt } from "./attempt.ts";
import type { Request, StrategyExecutor } from "./executors.ts";
import { type Decision, decide, type Seat, type Standing } from "./policy.ts";
import { isLast, type StrategyEvent } from "./strategy.ts";
import { vetoProofs } from "./veto-proofs.ts";

/** The question of a run. It may read the attempts, but never a clock. */
export interface Question<Name extends string> extends Omit<SchedulerOptions, "processors"> {
  readonly standingOf: (attempts: readonly Attempt<Name>[]) => Standing;
  /** Called after each event; may start strategies. */
  readonly react?: (attempt: Attempt<Name>, event: StrategyEvent) => void;
}

/**
 * Runs strategies concurrently under one scheduler, and records what each has found so far as its `Attempt`. The policy
 * makes all decisions, and the executor determines where a strategy runs.
 */
export class Portfolio<Name extends string> {
  readonly #scheduler: Scheduler<StrategyEvent>;
  readonly #executor: StrategyExecutor<Name>;
  readonly #question: Question<Name>;
  readonly #attempts = new Map<Name, Attempt<Name>>();
  readonly #seats = new Map<Name, { readonly seat: Seat; readonly cancel: () => void; hasStarted: boolean }>();
  /** The standing after the last event, and the decision that follows from it at a second of the schedule. */
  #standing: Standing | undefined;
  #decided: { readonly seconds: number; readonly decision: Decision } | undefined;

  constructor(executor: StrategyExecutor<Name>, question: Question<Name>) {
    this.#scheduler = new Scheduler({ ...question, processors: () => this.decision.processors });
    this.#executor = executor;
    this.#question = question;
  }

  /** The attempts in the order in which their strategies were added, with `vetoProofs` applied. */
  get attempts(): readonly Attempt<Name>[] {
    return vetoProofs([...this.#attempts.values()]);
  }

  /** The time of the schedule. It advances with counted work, so it does not depend on the load of the machine. */
  get seconds(): number {
    return this.#scheduler.seconds;
  }

  get standing(): Standing {
    this.#standing ??= this.#question.standingOf(this.attempts);
    return this.#standing;
  }

  get decision(): Decision {
    const { seconds } = this;
    if (this.#decided?.seconds === seconds) return this.#decided.decision;
    const runners = [...this.#seats].map(([name, { seat, hasStarted }]) => {
      const { outlook, outlookAt } = this.#attemptOf(name);
      return { ...seat, name, hasStarted, outlook, since: outlookAt };
    });
    // one worker follows the schedule for two
    this.#decided = { seconds, decision: decide(runners, this.standing, seconds, Math.max(2, this.#question.workers)) };
    return this.#decided.decision;
  }

  /** Adds a strategy, whose delay counts from now. `attempt` is its initial state, such as that of an earlier start. */
  add(request: Request<Name>, seat: Seat, attempt = bareAttempt(request.name)): void {
    const { name, threads = 1 } = request;
    this.#update({ ...attempt, isRunning: true });
    const cancel = this.#scheduler.add({
      delay: 0,
      start: (listener) => {
        seated.hasStarted = true;
        return this.#executor(request, listener);
      },
      weight: () => this.decision.weights.get(name) ?? 0,
      threads: () => (threads === "elastic" ? (this.#attemptOf(name).outlook.threads ?? 1) : threads),
      isElastic: threads === "elastic",
      onEvent: (event, at) => this.#receive(name, event, at),
    });
    const seated = { seat: { ...seat, delay: this.seconds + (seat.delay ?? 0) }, cancel, hasStarted: false };
    this.#seats.set(name, seated);
  }

  /** Ends a strategy that can add nothing, if it is running. Its attempt keeps what it has found. */
  cancel(name: Name): void {
    const attempt = this.#attempts.get(name);
    if (attempt === undefined || !this.#seats.has(name)) return;
    this.#seats.get(name)?.cancel();
    this.#seats.delete(name);
    this.#update(attempt.isRunning ? { ...attempt, isRunning: false, seconds: this.seconds } : attempt);
  }

  /** Returns the attempts after all strategies have stopped. Those that were cut off have `isRunning`. */
  async run(): Promise<readonly Attempt<Name>[]> {
    this.#cancelUseless();
    await this.#scheduler.run(() => this.standing.endsAt ?? Infinity);
    return this.attempts;
  }

  #receive(name: Name, event: StrategyEvent, at: number): void {
    const attempt = afterEvent(this.#attemptOf(name), event, this.seconds, at);
    this.#update(attempt);
    if (isLast(event)) this.cancel(name);
    // once the budget is spent, all remaining events arrive, and one of them may be an answer
    if (this.#question.budget.spent() === null) this.#cancelUseless();
    this.#question.react?.(attempt, event);
  }

  #cancelUseless(): void {
    const { useless = [] } = this.standing;
    for (const name of [...this.#seats.keys()]) if (useless.includes(name)) this.cancel(name);
  }

  #update(attempt: Attempt<Name>): void {
    this.#attempts.set(attempt.engine, attempt);
    this.#standing = undefined;
    this.#decided = undefined;
  }

  #attemptOf(name: Name): Attempt<Name> {
    const attempt = this.#attempts.get(name);
    invariant(attempt !== undefined, "a strategy that runs was added");
    return attempt;
  }
}
