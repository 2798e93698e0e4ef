// An executor starts a strategy somewhere, in this thread or in a worker, and passes its events to a listener.
import { isStackOverflow } from "../../base/is-stack-overflow.ts";
import { withholdEnvironment } from "../../core/outside/index.ts";
import type { Reporter } from "../../semantics/verdict/report.ts";
import { copyOf, type ModelCopy } from "../../frontend/model/index.ts";
import type { Executor } from "../../runtime/executor.ts";
import { uncounted, workwatch } from "../../runtime/index.ts";
import { isOutOfMemory } from "../../runtime/is-out-of-memory.ts";
import { runInWorker } from "../../runtime/run-in-worker.node.ts";
import { type Body, runInline } from "../../runtime/run-inline.ts";
import { runOnOpenChecks } from "./keep-going.ts";
import { withoutFailed } from "../task/list-obligations.ts";
import type { Options, PlainOptions } from "../task/options.ts";
import type { Outlook } from "../task/strategy-events.ts";
import type { Allotment } from "./policy.ts";
import { revived } from "./revive-evidence.ts";
import { begin, type Run } from "../task/run.ts";
import type { Row, StrategyName } from "./strategies.ts";
import { poseFor, rejection, type Strategy, type Subject, type Task, withinLimits } from "./strategy.ts";
import type { Result, StrategyEvent } from "../task/strategy-events.ts";

/** A request to start a row once, on `options.workers` threads. A worker finds the row by its name. */
export interface Request extends Row, Allotment {
  readonly name: StrategyName;
  readonly options: PlainOptions;
}

export type StrategyExecutor = Executor<Request, StrategyEvent>;

/** The model and the run of a strategy. A worker has no problem at hand, and poses its own. */
type Surroundings = Pick<Subject, "model" | "run"> & Partial<Pick<Subject, "problem">>;

type Emit = (event: StrategyEvent) => void;

/** Returns an executor for the strategies of one run. A request with a `heap` gets a worker, and the others take turns
 *  in this thread. So do all if the model cannot be copied. `copy` saves copying it for each worker. */
export function executorOf(subject: Subject, copy?: ModelCopy): StrategyExecutor {
  const inThisThread: StrategyExecutor = (request, listener) => {
    const body = bodyOf(request, () => subject);
    return runInline(body, listener, subject.run.budget.signal);
  };
  return (request, listener) => {
    const { name, options, heap } = request;
    if (heap === undefined) return inThisThread(request, listener);
    const model = copy ?? copyOf(subject.model);
    if (model === null) return inThisThread(request, listener);
    return runInWorker(
      { entry: "strategy-worker", data: { name, model, options }, megabytes: heap, onDeath: deathOfWorker },
      { ...listener, emit: (event, at) => listener.emit(fromWorker(event, model), at) },
    );
  };
}

/** Builds the last event of a worker that has died. */
function deathOfWorker(failure: "memory" | "bug", message: string): StrategyEvent {
  return { kind: "failure", failure, message };
}

/** Restores the values in an event, which have lost their classes on the way from a worker. */
function fromWorker(event: StrategyEvent, { environment }: ModelCopy): StrategyEvent {
  if (!("answer" in event)) return event;
  if (environment !== undefined) withholdEnvironment(environment);
  // this work is not counted, since the load decides which inline task is running when a message arrives
  return { kind: event.kind, answer: uncounted(() => revived(event.answer)) };
}

/** Returns the computation of a strategy, which turns everything that it reports, returns or throws into events.
 *  `surroundingsOf` is called within it, so that a failure to rebuild the model becomes an event too. */
export function bodyOf(
  request: Omit<Request, keyof Allotment>,
  surroundingsOf: () => Surroundings,
): Body<StrategyEvent> {
  const { options } = request;
  const isEngine = request.command !== undefined;
  return async (emit, signal) => {
    const workSpent = workwatch();
    try {
      const { model, problem, run } = surroundingsOf();
      const strategy = await request.load();
      const posed = poseFor(strategy, withoutFailed(model, options.failed), options, problem);
      if (posed.problem === null) return emit({ kind: "answer", answer: rejection(posed.diagnostics) });
      const task: Task = {
        model,
        posed,
        problem: posed.problem,
        options,
        run: { ...run, budget: run.budget.child({ signal }), reporter: reporterOf(strategy, options, emit, workSpent) },
        emit: (partial) => emit({ kind: "bound", answer: partial }),
        reportsBound: true,
      };
      const answer = isEngine ? await runAsEngine(strategy, task) : await strategy.run(task);
      emit({ kind: "answer", answer });
    } catch (thrown) {
      emit(failureOf(thrown));
    }
  };
}

/** An engine has its own clock and statistics, and only the portfolio's signal stops it. A prover shares the run of its
 *  engine instead. */
async function runAsEngine(strategy: Strategy, task: Task): Promise<Result> {
  const { budget, reporter } = task.run;
  const run: Run = { ...begin({ ...task.options, signal: budget.signal }), reporter };
  const withStats = (result: Result): Result => ({ ...result, stats: run.measured(result.stats) });
  const emit: Task["emit"] = (partial) => task.emit(withStats(partial));
  return withStats(await runOnOpenChecks(withinLimits(strategy), { ...task, run, emit }));
}

/** Returns a reporter that emits each report as an event, followed by the strategy's outlook if that has changed. */
function reporterOf(strategy: Strategy, options: Options, emit: Emit, workSpent: () => number): Reporter {
  let outlook: Outlook = { trend: "open" };
  return {
    step: (progress) => {
      emit({ kind: "progress", progress });
      const changed = strategy.outlook?.(progress, workSpent(), outlook, options);
      if (changed === undefined) return;
      outlook = changed;
      emit({ kind: "outlook", outlook });
    },
    note: (text) => emit({ kind: "note", text }),
    veto: (isErrorReachable) => emit({ kind: "veto", isErrorReachable }),
  };
}

/** Builds the last event of a strategy that has thrown. A full stack or heap is a limit, and anything else a bug. */
function failureOf(thrown: unknown): StrategyEvent {
  const error = thrown instanceof Error ? thrown : new Error(String(thrown));
  if (isStackOverflow(error))
    return { kind: "failure", failure: "nesting", message: "an expression or value is nested too deeply", error };
  return { kind: "failure", failure: isOutOfMemory(error) ? "memory" : "bug", message: error.message, error };
}
