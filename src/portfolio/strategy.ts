import type { Reporter, StepProgress } from "../eval/verdict/report.ts";
import type { Details } from "../answer/index.ts";
import type { Evidence } from "../eval/verdict/evidence.ts";
import type { Problem } from "../core/ir/ir.ts";
import type { Model } from "../frontend/model/index.ts";
import type { Run } from "./run/options.ts";
import { isOutOfMemory } from "../runtime/is-out-of-memory.ts";
import type { PlainOptions } from "./options.ts";

/** The input of a strategy. Each strategy gets a `run` with a budget and a reporter of its own. */
export interface Task {
  readonly model: Model;
  /** Returns the problem of the model. A worker builds it only on demand. */
  readonly problem: () => Problem;
  readonly options: PlainOptions;
  readonly run: Run;
  /** Called with a partial result, which the strategy then tries to improve. */
  readonly onPartial: (result: Evidence<Details>) => void;
}

/** A row of the strategy table: an engine with the reductions that precede it. */
export interface Strategy<Name extends string = string> {
  readonly name: Name;
  readonly run: (task: Task) => Promise<Evidence<Details>>;
}

/** Why a strategy has no result. `error` is the exception, if it threw one. */
export interface Failure {
  readonly failure: "memory" | "nesting" | "bug";
  readonly message: string;
  readonly error?: Error;
}

/** An event of a strategy. "bound" carries a partial result; "answer" and "failure" are final. */
export type StrategyEvent =
  | { readonly kind: "progress"; readonly progress: StepProgress }
  | { readonly kind: "note"; readonly text: string }
  | { readonly kind: "bound"; readonly answer: Evidence<Details> }
  | { readonly kind: "answer"; readonly answer: Evidence<Details> }
  | ({ readonly kind: "failure" } & Failure);

/** An event after which the strategy emits no other. */
export type LastEvent = Extract<StrategyEvent, { readonly kind: "answer" | "failure" }>;

export const isLast = (event: StrategyEvent): event is LastEvent => event.kind === "answer" || event.kind === "failure";

/** Turns everything that a computation reports, returns or throws into events. Never rejects. */
export async function emitEvents(
  emit: (event: StrategyEvent) => void,
  compute: (reporter: Reporter, onPartial: Task["onPartial"]) => Promise<Evidence<Details>>,
): Promise<void> {
  const reporter: Reporter = {
    step: (progress) => emit({ kind: "progress", progress }),
    note: (text) => emit({ kind: "note", text }),
  };
  try {
    emit({ kind: "answer", answer: await compute(reporter, (answer) => emit({ kind: "bound", answer })) });
  } catch (thrown) {
    const error = thrown instanceof Error ? thrown : new Error(String(thrown));
    if (error instanceof RangeError && /call stack/.test(error.message))
      emit({ kind: "failure", failure: "nesting", message: "an expression or value is nested too deeply", error });
    else emit({ kind: "failure", failure: isOutOfMemory(error) ? "memory" : "bug", message: error.message, error });
  }
}
