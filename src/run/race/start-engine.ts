import { Worker } from "node:worker_threads";
import type { EngineName, Induction } from "../../answer/index.ts";
import { noteLeftover } from "../../base/leftover.ts";
import type { StepProgress } from "../../engines/report.ts";
import type { Verdict } from "../../engines/verdict.ts";
import type { ModelCopy } from "../../model/index.ts";
import { withholdEnvironment } from "../../outside/index.ts";
import { workerFile } from "../../runtime/worker-file.ts";
import { reviveTrace } from "../../trace/index.ts";
import { modelValue } from "../../value/index.ts";
import type { EngineMessage, EngineOrder, PlainOptions, SentAnswer } from "./engine-messages.ts";

/** What an engine tells while it runs: `thread` and `bound` as in `EngineMessage`; nothing comes after `answer` and
 *  `failure`. */
export type EngineEvent =
  | { readonly kind: "progress"; readonly progress: StepProgress }
  | { readonly kind: "note"; readonly text: string }
  | { readonly kind: "thread"; readonly thread: number }
  | { readonly kind: "bound"; readonly answer: SentAnswer }
  | { readonly kind: "answer"; readonly answer: SentAnswer }
  | { readonly kind: "failure"; readonly failure: "memory" | "nesting" | "bug"; readonly message: string };

/** Starts an engine beside the others; the function that comes back ends it. */
export type StartEngine = (
  engine: EngineName,
  options: PlainOptions,
  tell: (event: EngineEvent) => void,
) => () => Promise<void>;

/** Starts engines in threads of their own, which get a copy of the model. `megabytes`: limit of the heap of each. */
export function engineStarter(model: ModelCopy, megabytes: number): StartEngine {
  return (engine, options, tell) => {
    const order: EngineOrder = { engine, model, options };
    return startThread("engine-worker", order, megabytes, (event) => {
      if ("answer" in event && model.environment !== undefined) withholdEnvironment(model.environment);
      tell("answer" in event ? { kind: event.kind, answer: revived(event.answer) } : event);
    });
  };
}

/** Starts the thread of an engine from the file of this `name`, which sends `EngineMessage`s; the function that comes back
 *  ends it. An answer has values that are still to be `revived`. */
export function startThread(
  name: string,
  order: unknown,
  megabytes: number,
  tell: (event: EngineEvent) => void,
): () => Promise<void> {
  const worker = new Worker(workerFile(name), {
    workerData: order,
    resourceLimits: { maxOldGenerationSizeMb: megabytes, stackSizeMb: 64 },
  });
  let isOver = false;
  const end = (event: EngineEvent): void => {
    if (isOver) return;
    isOver = true;
    void worker.terminate(); // a solver's threads would keep it alive
    tell(event);
  };
  worker.on("message", (message: EngineMessage) => {
    if (isOver) return;
    switch (message.kind) {
      case "leftover":
        return noteLeftover(message.leftover, message.exists);
      case "step":
        return tell({ kind: "progress", progress: message.progress });
      case "note":
      case "thread":
      case "bound":
        return tell(message);
      case "answer":
        return end({ kind: "answer", answer: message.answer });
      case "too-deep":
        return end({ kind: "failure", failure: "nesting", message: "something in the spec is nested too deeply" });
      case "bug":
        return end({ kind: "failure", failure: "bug", message: message.message });
    }
  });
  worker.on("error", (error: Error & { readonly code?: string }) => {
    const isFull = error.code === "ERR_WORKER_OUT_OF_MEMORY";
    end({ kind: "failure", failure: isFull ? "memory" : "bug", message: error.message });
  });
  return async () => {
    isOver = true;
    await worker.terminate();
  };
}

/** The answer with values of this thread, from a copy that has come from another one. */
export function revived(answer: SentAnswer): SentAnswer {
  const { certificate, induction, beyond } = answer.details;
  return {
    ...answer,
    verdict: withTrace(answer.verdict),
    others: answer.others.map(withTrace),
    details: {
      ...answer.details,
      ...(certificate === undefined
        ? {}
        : {
            certificate: {
              ...certificate,
              constants: certificate.constants.map((c) => ({ ...c, value: modelValue(c.value.name) })),
            },
          }),
      ...(beyond === undefined ? {} : { beyond: { ...beyond, trace: reviveTrace(beyond.trace) } }),
      ...(induction === undefined ? {} : { induction: withTraces(induction) }),
    },
  };
}

function withTraces(induction: Induction): Induction {
  const obligations = induction.obligations.map((o) => ({ ...o, counterexamples: o.counterexamples.map(withTrace) }));
  return { ...induction, obligations };
}

function withTrace(verdict: Verdict): Verdict {
  return "trace" in verdict ? { ...verdict, trace: reviveTrace(verdict.trace) } : verdict;
}
