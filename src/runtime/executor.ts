// The contract between the scheduler and its tasks. Effort is measured in work seconds, which are counted rather than
// timed; see `work.ts`.

/** How a task reports to the scheduler. All amounts are work seconds of that task, and never decrease. */
export interface Listener<Event> {
  /** Reports an event that happened after `at` work seconds. An event without `at`, such as one from another machine,
   *  is delivered at once. */
  readonly emit: (event: Event, at?: number) => void;
  /** Reports the total work so far, which promises that all earlier events have been emitted. `Infinity` means that the
   *  task's work is not counted from now on. */
  readonly worked: (seconds: number) => void;
  /** Reports that the task has ended, so no further event follows. */
  readonly ended: () => void;
}

/** A task that was started. It does no work before the first `allow`. */
export interface Running {
  /** Whether it shares the scheduler's thread: such tasks take turns, and never run ahead. */
  readonly isInline: boolean;
  /** Lets it run until its total work reaches `seconds`; it may overshoot. It may use `threads` threads meanwhile. */
  readonly allow: (seconds: number, threads?: number) => void;
  /** Ends the task. An inline task may still emit partial results before this resolves. */
  readonly stop: () => Promise<void>;
}

/** Starts a task: in this thread, in a worker, or on a queue. */
export type Executor<Task, Event> = (task: Task, listener: Listener<Event>) => Running;
