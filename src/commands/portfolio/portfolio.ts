import { Scheduler, type SchedulerOptions } from "../../runtime/scheduler.ts";
import { afterEvent, type Attempt, newAttempt } from "./attempt.ts";
import type { Request, StrategyExecutor } from "./executors.ts";
import { vetoProofs } from "./veto-proofs.ts";
import { type Decision, decide } from "./policy.ts";
import type { Termination } from "./termination.ts";
import { isLast } from "./strategy.ts";
import type { StrategyEvent } from "../task/strategy-events.ts";
import { isExplicitSearch } from "./roles.ts";

/** Called after each event of the strategy at `index`; may start and cancel strategies. */
export type Reaction = (attempt: Attempt, event: StrategyEvent, index: number) => void;

/** The question of a run. It may read the attempts, but never a clock. */
export interface Question extends Omit<SchedulerOptions, "processors"> {
  readonly terminationOf: (attempts: readonly Attempt[]) => Termination;
  readonly react: Reaction;
}

/** Runs strategies concurrently under one scheduler, and records what each has found so far as its `Attempt`. The policy
 *  makes all decisions, and the executor determines where a strategy runs. */
export class Portfolio {
  readonly #scheduler: Scheduler<StrategyEvent>;
  readonly #executor: StrategyExecutor;
  readonly #question: Question;
  readonly #slots: { readonly request: Request; attempt: Attempt; hasStarted: boolean; cancel: () => void }[] = [];
  /** The termination after the last event, and the decision that follows from it at a second of the schedule. */
  #known: { readonly termination: Termination; readonly seconds?: number; readonly decision?: Decision } | undefined;

  constructor(executor: StrategyExecutor, question: Question) {
    this.#scheduler = new Scheduler({ ...question, processors: () => this.decision.processors });
    this.#executor = executor;
    this.#question = question;
  }

  /** The attempts in the order in which their strategies were added, with `vetoProofs` applied. */
  get attempts(): readonly Attempt[] {
    return vetoProofs(this.#slots.map(({ attempt }) => attempt));
  }

  get termination(): Termination {
    this.#known ??= { termination: this.#question.terminationOf(this.attempts) };
    return this.#known.termination;
  }

  get isOver(): boolean {
    return this.termination.endsAt <= this.#scheduler.seconds;
  }

  get decision(): Decision {
    const { seconds } = this.#scheduler;
    if (this.#known?.seconds === seconds && this.#known.decision !== undefined) return this.#known.decision;
    const { termination } = this;
    const runners = this.#slots.flatMap(({ request, attempt, hasStarted }, id) =>
      attempt.isRunning
        ? { ...request, ...attempt, id, hasStarted, isFavoured: termination.isFavoured?.(attempt) }
        : [],
    );
    // one worker follows the schedule for two
    const decision = decide(runners, seconds, Math.max(2, this.#question.workers));
    this.#known = { termination, seconds, decision };
    return decision;
  }

  /** Adds a strategy, whose delay counts from now, or replaces the one at `index`. `attempt` is its initial state. */
  add(request: Request, attempt = newAttempt(request.name), index = this.#slots.length): void {
    this.cancel(index);
    const isElastic = isExplicitSearch(attempt);
    const cancel = this.#scheduler.add({
      start: (listener) => this.#executor(request, listener),
      weight: () => {
        const weight = this.decision.weights.get(index) ?? 0;
        slot.hasStarted ||= weight > 0; // the policy does not see a worker that only runs ahead
        return weight;
      },
      mayRunAhead: () => request.heap !== undefined && this.#scheduler.seconds >= (request.runsAheadFrom ?? Infinity),
      threads: () => (isElastic ? slot.attempt.outlook.threads : request.options.workers) ?? 1,
      isElastic,
      onEvent: (event, at) => this.#receive(index, event, at),
    });
    const delayed = { ...request, delay: this.#scheduler.seconds + (request.delay ?? 0) };
    const slot = { request: delayed, attempt: { ...attempt, isRunning: true }, hasStarted: false, cancel };
    this.#slots[index] = slot;
    this.#known = undefined;
  }

  /** Ends a strategy that can add nothing. Its attempt keeps what it has found. */
  cancel(index: number): void {
    const slot = this.#slots.at(index);
    slot?.cancel();
    if (slot?.attempt.isRunning !== true) return;
    slot.attempt = { ...slot.attempt, isRunning: false, seconds: this.#scheduler.seconds };
    this.#known = undefined;
  }

  /** Returns the attempts after all strategies have stopped. Those that were cut off have `isRunning`. */
  async run(): Promise<readonly Attempt[]> {
    await this.#scheduler.run(() => this.termination.endsAt);
    return this.attempts;
  }

  #receive(index: number, event: StrategyEvent, at: number): void {
    const attempt = afterEvent(this.#slots[index].attempt, event, this.#scheduler.seconds, at);
    this.#slots[index].attempt = attempt;
    this.#known = undefined;
    if (isLast(event)) this.cancel(index);
    // once the budget is spent, all remaining events arrive, and one of them may be an answer
    const { isUseless } = this.#question.budget.spent() === null ? this.termination : {};
    for (const [i, slot] of this.#slots.entries()) if (isUseless?.(slot.attempt)) this.cancel(i);
    this.#question.react(attempt, event, index);
    this.#known = undefined;
  }
}
