// An executor starts a strategy somewhere, in this thread or in a worker, and passes its events to a listener.
import type { ModelCopy } from "../frontend/model/index.ts";
import { withholdEnvironment } from "../core/outside/index.ts";
import type { Executor } from "../runtime/executor.ts";
import { uncounted } from "../runtime/index.ts";
import { TaskWorker } from "../runtime/run-in-worker.node.ts";
import { type Body, runInline } from "../runtime/run-inline.ts";
import { revived } from "./revive-evidence.ts";
import { runStrategy, type Strategy, type StrategyEvent, type Subject } from "./strategy.ts";
import type { PlainOptions } from "./options.ts";

/** A request to start a strategy once. */
export interface Request<Name extends string = string> {
  readonly name: Name;
  /** Returns the strategy, if it runs in this thread. A worker finds it by its name. */
  readonly load: () => Promise<Strategy>;
  readonly options: PlainOptions;
  /** The number of processors that it occupies; default 1. "elastic": those that its outlook asks for. */
  readonly threads?: number | "elastic";
  /** The limit of its worker's heap, if not the executor's. */
  readonly megabytes?: number;
  /**
   * Absent if the worker ends with the strategy. "first" keeps the worker for a possible restart, and "again" reuses
   * that worker. For "again", the previous start must have ended by itself, so that the worker is equally warm in every
   * run and the counted work stays deterministic.
   */
  readonly start?: "first" | "again";
}

export type StrategyExecutor<Name extends string = string> = Executor<Request<Name>, StrategyEvent>;

/** Returns the computation of a strategy in this thread. */
export function bodyOf(subject: Subject, { load, options }: Request): Body<StrategyEvent> {
  const { run } = subject;
  return (emit, signal) =>
    runStrategy(load, () => ({ ...subject, run: { ...run, budget: run.budget.child({ signal }) } }), options, emit);
}

/** Returns an executor that interleaves strategies in this thread. */
export function inlineExecutor(subject: Subject): StrategyExecutor {
  return (request, listener) => runInline(bodyOf(subject, request), listener, subject.run.budget.signal);
}

/** The input of a strategy's worker. */
export interface WorkerRequest {
  readonly name: string;
  readonly model: ModelCopy;
  readonly options: PlainOptions;
}

/** Builds the final event for a worker that has died. */
const deathEvent = (failure: "memory" | "bug", message: string): StrategyEvent => ({
  kind: "failure",
  failure,
  message,
});

/**
 * Returns an executor that runs each strategy in a worker, with a copy of the model and a heap of `megabytes`. If a
 * request has a `start`, the caller must call `end` after the run.
 */
export function workerExecutor(model: ModelCopy, megabytes: number): StrategyExecutor & { end(): Promise<void> } {
  const warmWorkers = new Map<string, TaskWorker<StrategyEvent>>();
  const execute: StrategyExecutor = ({ name, options, start, megabytes: heap }, listener) => {
    const data: WorkerRequest = { name, model, options };
    const emit = (event: StrategyEvent, at?: number): void => {
      if (!("answer" in event)) return listener.emit(event, at);
      if (model.environment !== undefined) withholdEnvironment(model.environment);
      // this work is not counted, since the load decides which inline task is running when a message arrives
      listener.emit({ kind: event.kind, answer: uncounted(() => revived(event.answer)) }, at);
    };
    if (start !== "again") void warmWorkers.get(name)?.end();
    const worker = (start === "again" ? warmWorkers.get(name) : undefined) ?? new TaskWorker<StrategyEvent>();
    if (start !== undefined) warmWorkers.set(name, worker);
    const task = { entry: "strategy-worker", data, megabytes: heap ?? megabytes, onDeath: deathEvent };
    return worker.run({ ...task, staysWarm: start !== undefined }, { ...listener, emit });
  };
  return Object.assign(execute, {
    end: async () => void (await Promise.all([...warmWorkers.values()].map((worker) => worker.end()))),
  });
}
