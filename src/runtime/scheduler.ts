import { type Budget, checkpoint } from "./budget.ts";
import type { Listener, Running } from "./executor.ts";
import { threadGrant } from "./thread-grant.ts";
import { threadsAtOnce } from "./threads-at-once.node.ts";
import { tuning } from "./tuning.ts";

/** A task for the scheduler. */
export interface Entry<Event> {
  readonly start: (listener: Listener<Event>) => Running;
  /** Returns its share of the processors, relative to the other tasks; 0 defers its start, and pauses an inline task. */
  readonly weight: () => number;
  /** Whether a worker may start although its weight is 0. It then owes no work, and its events wait for their round. */
  readonly mayRunAhead?: () => boolean;
  /** Returns the threads that it can use; default 1. */
  readonly threads?: () => number;
  /**
   * True: it adapts to its `ThreadGrant`, and counts the work of all its threads. False: it always occupies all its
   * threads, and counts the work of one.
   */
  readonly isElastic?: boolean;
  /** Receives an event that the task emitted after `at` work seconds. */
  readonly onEvent: (event: Event, at: number) => void;
}

export interface SchedulerOptions {
  /** The threads that the schedule is made for. With fewer processors, the same schedule takes longer. */
  readonly workers: number;
  /** Whether all `workers` may run at once, whatever the number of processors. */
  readonly isEager?: boolean;
  /** Returns the processors whose work is owed in this round, if not all. Tasks may run ahead on the others. */
  readonly processors?: () => number;
  readonly budget: Budget;
}

interface Task<Event> {
  readonly entry: Entry<Event>;
  /** Null until it has started. */
  running: Running | null;
  /** The work seconds that it has reported. Infinity if it has ended, or if its work is not counted. */
  worked: number;
  /** The total work seconds that it must have done by the end of the round. */
  owed: number;
  /** Its processors in this round. */
  share: number;
  hasEnded: boolean;
  /** Its undelivered events, sorted by `at`. An event at -Infinity is delivered without waiting for a round. */
  readonly pending: { readonly event: Event; readonly at: number }[];
}

/**
 * Runs tasks in parallel with an outcome that does not depend on their speed. A task is either inline, a coroutine in
 * this thread, or runs in a worker. Its effort is counted in work seconds (`work.ts`).
 *
 * NOTE(rounds): in each round every task owes its share of work. When all have done theirs, the events that they
 * emitted within that work are delivered, in the order in which the tasks were added. Only then can the run end.
 * A worker may run ahead while a processor is free; its later events wait for their round.
 *
 * Precondition: each task is deterministic and counts all its work.
 */
export class Scheduler<Event> {
  readonly #options: SchedulerOptions;
  readonly #tasks = new Set<Task<Event>>();
  readonly #cancelled: Running[] = [];
  #rounds = 0;
  /** Resumes `run` while it waits for a task's report. */
  #wake: () => void = () => {};

  constructor(options: SchedulerOptions) {
    this.#options = options;
  }

  /** The time of the schedule: about the seconds that the finished rounds take on an idle machine. */
  get seconds(): number {
    return this.#rounds * tuning.scheduler.round;
  }

  /** Adds a task, also during a run; returns a function that cancels it. */
  add(entry: Entry<Event>): () => void {
    const unstarted = { running: null, worked: 0, owed: 0, share: 1, hasEnded: false };
    const task: Task<Event> = { entry, ...unstarted, pending: [] };
    this.#tasks.add(task);
    return () => {
      if (this.#tasks.delete(task) && task.running !== null) this.#cancelled.push(task.running);
    };
  }

  /** Runs until `seconds` reaches `endsAt()`, or no task is left, and stops all tasks. If the budget is spent
   *  first, all events so far are delivered, whatever their round. */
  async run(endsAt: () => number): Promise<void> {
    const { budget } = this.#options;
    const { signal, deadline } = budget;
    const wake = (): void => this.#wake();
    const cancelTimer = deadline.onExpiry(wake);
    signal.addEventListener("abort", wake);
    const isBudgetSpent = (): boolean => budget.spent() !== null;
    const isOver = (): boolean => isBudgetSpent() || this.#tasks.size === 0 || this.seconds >= endsAt();
    try {
      while (!isOver()) {
        this.#beginRound();
        this.#deliver(() => -Infinity); // one that arrived between two rounds has woken nobody
        while (!isOver() && this.#isWaiting(endsAt())) {
          await new Promise<void>((resolve) => {
            this.#wake = resolve;
            this.#dispatch();
          });
          this.#deliver(() => -Infinity); // only the events that wait for no round
        }
        if (isOver()) break;
        this.#rounds++;
        this.#deliver((task) => task.owed);
        for (const running of this.#cancelled.splice(0)) await running.stop();
        await checkpoint(signal);
      }
    } finally {
      cancelTimer();
      signal.removeEventListener("abort", wake);
      await this.#stopAll();
    }
    if (isBudgetSpent()) this.#deliver(() => Infinity);
  }

  get #started(): readonly Task<Event>[] {
    return [...this.#tasks].filter((task) => task.running !== null);
  }

  /** Starts the tasks that are due, and assigns the work of the round. */
  #beginRound(): void {
    const isDue = ({ weight, mayRunAhead }: Entry<Event>): boolean => weight() > 0 || mayRunAhead?.() === true;
    for (const task of this.#tasks) if (task.running === null && isDue(task.entry)) this.#start(task);
    const inline = this.#started.filter((task) => task.running?.isInline);
    const inWorkers = this.#started.filter((task) => !task.running?.isInline);
    assignWork(inline, 1);
    // One worker follows the schedule for two at half the speed, so the search is equally thorough.
    const processors = Math.max(2, this.#options.workers) - Math.min(1, inline.length);
    assignWork(inWorkers, Math.min(processors, this.#options.processors?.() ?? Infinity));
  }

  #start(task: Task<Event>): void {
    task.running = task.entry.start({
      emit: (event, at = -Infinity) => {
        const position = task.pending.findLastIndex((other) => other.at <= at) + 1;
        task.pending.splice(position, 0, { event, at });
        if (at === -Infinity) this.#wake();
      },
      worked: (seconds) => {
        task.worked = seconds;
        this.#wake();
      },
      ended: () => {
        task.hasEnded = true;
        task.worked = Infinity;
        this.#wake();
      },
    });
    if (!task.running.isInline) task.owed = -tuning.scheduler.warmUp;
  }

  /** Whether the round must wait: a task still owes work, or only a remote event can end the run. */
  #isWaiting(end: number): boolean {
    const isUncounted = (task: Task<Event>): boolean =>
      task.worked === Infinity && !task.hasEnded && task.pending.length === 0;
    return this.#started.some(owesWork) || (end === Infinity && [...this.#tasks].every(isUncounted));
  }

  /** Gives the processors to the tasks that are furthest behind. */
  #dispatch(): void {
    const working = this.#started.filter((task) => task.worked < Infinity);
    const inline = working.find((task) => task.running?.isInline && owesWork(task));
    const { workers, isEager } = this.#options;
    const granted = Math.max(1, threadGrant()?.now ?? Infinity); // this may be a task of another scheduler
    let free = Math.min(threadsAtOnce(workers, isEager), granted) - (inline === undefined ? 0 : 1);
    const lead = (task: Task<Event>): number => (task.worked - task.owed) / paceOf(task);
    const inWorkers = working.filter((task) => !task.running?.isInline);
    for (const task of inWorkers.sort((a, b) => lead(a) - lead(b))) {
      const threads = Math.min(free, task.entry.isElastic === true ? Math.ceil(task.share) : threadsOf(task));
      task.running?.allow(threads > 0 ? Infinity : 0, threads);
      free -= threads;
    }
    inline?.running?.allow(inline.owed);
  }

  /** Delivers each task's events up to the work that `before` returns, and drops the tasks that are finished. */
  #deliver(before: (task: Task<Event>) => number): void {
    for (const task of this.#started) {
      const count = task.pending.findLastIndex(({ at }) => at < before(task) || at === -Infinity) + 1;
      for (const { event, at } of task.pending.splice(0, count))
        if (this.#tasks.has(task)) task.entry.onEvent(event, Math.max(0, at));
      if (task.hasEnded && task.pending.length === 0) this.#tasks.delete(task);
    }
  }

  /** Stops all tasks. Inline tasks are stopped one by one, starting with the one that holds the thread. */
  async #stopAll(): Promise<void> {
    const tasks = this.#started.toSorted((a, b) => Number(owesWork(b)) - Number(owesWork(a)));
    const all = [...tasks.flatMap((task) => task.running ?? []), ...this.#cancelled];
    const workers = Promise.all(all.filter((running) => !running.isInline).map((running) => running.stop()));
    for (const running of all) if (running.isInline) await running.stop();
    await workers;
  }
}

const owesWork = <Event>(task: Task<Event>): boolean => task.worked < task.owed;

const threadsOf = <Event>({ entry }: Task<Event>): number => entry.threads?.() ?? 1;

/** The work seconds that a task owes for each second of the schedule. */
const paceOf = <Event>(task: Task<Event>): number => task.share / (task.entry.isElastic === true ? 1 : threadsOf(task));

/**
 * Divides the work of one round on `processors` by weight. No task gets more than its threads; the others share its
 * surplus.
 */
function assignWork<Event>(tasks: readonly Task<Event>[], processors: number): void {
  const weighted = tasks
    .map((task) => ({ task, weight: task.entry.weight(), threads: threadsOf(task) }))
    .sort((a, b) => b.weight / b.threads - a.weight / a.threads);
  let total = weighted.reduce((sum, { weight }) => sum + weight, 0);
  let left = processors;
  for (const { task, weight, threads } of weighted) {
    task.share = weight === 0 ? 0 : Math.min(threads, (left * weight) / total);
    task.owed += paceOf(task) * tuning.scheduler.round;
    left -= task.share;
    total -= weight;
  }
}
