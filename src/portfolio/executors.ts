// An executor starts a strategy somewhere, in this thread or in a worker, and passes its events to a listener.
import { withholdEnvironment } from "../core/outside/index.ts";
import type { StepProgress } from "../eval/verdict/report.ts";
import { copyOf, type ModelCopy } from "../frontend/model/index.ts";
import type { Executor } from "../runtime/executor.ts";
import { uncounted, workwatch } from "../runtime/index.ts";
import { isOutOfMemory } from "../runtime/is-out-of-memory.ts";
import { runInWorker } from "../runtime/run-in-worker.node.ts";
import { type Body, runInline } from "../runtime/run-inline.ts";
import { runOnOpenChecks } from "./keep-going.ts";
import { withoutFailed } from "../task/list-obligations.ts";
import type { PlainOptions } from "../task/options.ts";
import type { Outlook } from "./outlook.ts";
import type { Seat } from "./policy.ts";
import { revived } from "./revive-evidence.ts";
import { begin } from "../task/run.ts";
import type { Row, StrategyName } from "./strategies.ts";
import { poseFor, type Result, rejection, type StrategyEvent, type Subject, withinLimits } from "./strategy.ts";

/** A request to start a row once, on `options.workers` threads. A worker finds the row by its name. */
export interface Request extends Row, Seat {
  readonly name: StrategyName;
  readonly options: PlainOptions;
}

export type StrategyExecutor = Executor<Request, StrategyEvent>;
type Given = Omit<Subject, "problem"> & Partial<Subject>;

const onDeath = (failure: "memory" | "bug", message: string): StrategyEvent => ({ kind: "failure", failure, message });

/** Returns an executor for the strategies of one run. All stay in this thread if the model cannot be copied. */
export function executorOf(subject: Subject, copy?: ModelCopy): StrategyExecutor {
  return (request, listener) => {
    const { name, options, heap: megabytes } = request;
    const model = megabytes === undefined ? null : (copy ?? copyOf(subject.model));
    const body = bodyOf(request, () => subject);
    if (megabytes === undefined || model === null) return runInline(body, listener, subject.run.budget.signal);
    const emit = (event: StrategyEvent, at?: number): void => {
      if (!("answer" in event)) return listener.emit(event, at);
      if (model.environment !== undefined) withholdEnvironment(model.environment);
      // this work is not counted, since the load decides which inline task is running when a message arrives
      listener.emit({ kind: event.kind, answer: uncounted(() => revived(event.answer)) }, at);
    };
    const data = { name, model, options };
    return runInWorker({ entry: "strategy-worker", data, megabytes, onDeath }, { ...listener, emit });
  };
}

/** Returns the computation of a strategy, which turns everything that it reports, returns or throws into events. */
export function bodyOf(row: Omit<Request, keyof Seat>, subjectOf: () => Given): Body<StrategyEvent> {
  const { options } = row;
  const hasOwnRun = row.command !== undefined;
  return async (emit, signal) => {
    const spent = workwatch();
    let outlook: Outlook = { trend: "open" };
    try {
      const { model, problem, run: outer } = subjectOf();
      const strategy = await row.load();
      const posed = poseFor(strategy, withoutFailed(model, options.failed), options, problem);
      if (posed.problem === null) return emit({ kind: "answer", answer: rejection(posed.diagnostics) });
      const step = (progress: StepProgress): void => {
        emit({ kind: "progress", progress });
        const changed = strategy.outlook?.(progress, spent(), outlook);
        outlook = changed ?? outlook;
        if (changed !== undefined) emit({ kind: "outlook", outlook });
      };
      const budget = outer.budget.child({ signal });
      // an engine has its own clock and statistics, and only the portfolio's signal stops it
      const own = hasOwnRun ? begin({ ...options, signal: budget.signal }) : { ...outer, budget };
      const run = { ...own, reporter: { step, note: (text: string) => emit({ kind: "note", text }) } };
      const send = (kind: "bound" | "answer") => (result: Result) =>
        emit({ kind, answer: hasOwnRun ? { ...result, stats: run.measured(result.stats) } : result });
      const task = { model, posed, problem: posed.problem, options, run, emit: send("bound"), reportsBound: true };
      send("answer")(await (hasOwnRun ? runOnOpenChecks(withinLimits(strategy), task) : strategy.run(task)));
    } catch (thrown) {
      emit(failureOf(thrown));
    }
  };
}

function failureOf(thrown: unknown): StrategyEvent {
  const error = thrown instanceof Error ? thrown : new Error(String(thrown));
  if (error instanceof RangeError && /call stack/.test(error.message))
    return { kind: "failure", failure: "nesting", message: "an expression or value is nested too deeply", error };
  return { kind: "failure", failure: isOutOfMemory(error) ? "memory" : "bug", message: error.message, error };
}
