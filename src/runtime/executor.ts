/** How a task reports to the scheduler. All amounts are work seconds of that task, and never decrease. */
export interface Listener<Event> {
  /**
   * Reports an event that happened after `at` work seconds. Without `at`, as from another machine, it counts at once.
   */
  readonly emit: (event: Event, at?: number) => void;
  /** All events up to this amount have been emitted. `Infinity`: the task's work is not counted from here on. */
  readonly worked: (seconds: number) => void;
  /** No event follows. */
  readonly ended: () => void;
}

/** A task that was started. It does no work before the first `allow`. */
export interface Running {
  /** Whether it shares the scheduler's thread: such tasks take turns, and never run ahead. */
  readonly isInline: boolean;
  /** Lets it run until its total work reaches `seconds`; it may overshoot. It may use `threads` threads meanwhile. */
  readonly allow: (seconds: number, threads?: number) => void;
  /** Ends it. An inline task may still emit what it knows before this resolves. */
  readonly stop: () => Promise<void>;
}

/** Starts a task: in this thread, in a worker, or on a queue. */
export type Executor<Task, Event> = (task: Task, listener: Listener<Event>) => Running;
