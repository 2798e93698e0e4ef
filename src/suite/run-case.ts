import { timerMilliseconds } from "../runtime/timer-milliseconds.ts";
import { Worker } from "node:worker_threads";
import type { EngineName } from "../answer/index.ts";
import type { Certificate } from "../engines/prove/certificate-module.ts";
import { workerFile } from "../runtime/worker-file.ts";
import type { CaseMessage, CaseOrder } from "./case-messages.ts";
import { type Found, nothingFound } from "./found.ts";
import type { Inputs } from "./inputs.ts";

/** The answer to a model, and the files that it depends on. */
export interface CaseRun {
  readonly found: Found;
  readonly engine: EngineName;
  /** Null where another run may find something else although all files are the same. */
  readonly inputs: Inputs | null;
  /** Of a proof. */
  readonly certificate: Certificate | null;
}

/** Seconds that an engine may take to notice its limit, and a model to be read. */
const graceSeconds = 20;

/** Checks one model in a thread of its own. A spent limit, memory included, is an `unknown`, and so is a bug of Talus: the
 *  other models have answers all the same. Comes back with `order.earlier` where that stands. */
export function runCase(order: CaseOrder, signal: AbortSignal): Promise<CaseRun> {
  let draft: CaseRun | null = null;
  const unanswered = (why: string, isCut: boolean): CaseRun =>
    isCut && draft !== null
      ? draft
      : {
          found: nothingFound(why, isCut),
          engine: order.engine ?? "explore",
          inputs: null,
          certificate: null,
        };
  if (signal.aborted) return Promise.resolve(unanswered("Interrupted.", true));
  const worker = new Worker(workerFile("case-worker"), {
    workerData: order,
    resourceLimits: { maxOldGenerationSizeMb: order.memoryMegabytes, stackSizeMb: 64 },
  });
  return new Promise<CaseRun>((resolve) => {
    const fail = (message: string): void => resolve(unanswered(`A bug in Talus: ${message}`, false));
    const interrupt = (): void => end(() => resolve(unanswered("Interrupted.", true)));
    const limit = order.timeoutSeconds * (order.engine === null || order.earlier !== null ? 2 : 1) + graceSeconds;
    const timer = setTimeout(
      () => end(() => resolve(unanswered("The time limit was reached.", true))),
      timerMilliseconds(limit * 1000),
    );
    let isOver = false;
    const end = (settle: () => void): void => {
      if (isOver) return;
      isOver = true;
      clearTimeout(timer);
      signal.removeEventListener("abort", interrupt);
      void worker.terminate().then(settle); // a solver's threads would keep it alive
    };
    signal.addEventListener("abort", interrupt, { once: true });
    worker.on("message", (message: CaseMessage) => {
      if (message.kind === "draft") draft = message.run;
      else
        end(() => {
          if (message.kind === "found") resolve(message.run);
          else if (message.kind === "confirmed" && order.earlier !== null) resolve(order.earlier);
          else if (message.kind === "bug") fail(message.message);
          else resolve(unanswered("Something in the spec is nested too deeply.", false));
        });
    });
    worker.on("error", (error: Error & { readonly code?: string }) =>
      end(() =>
        error.code === "ERR_WORKER_OUT_OF_MEMORY" ? resolve(unanswered("Memory ran out.", true)) : fail(error.message),
      ),
    );
    worker.on("exit", (code) => end(() => fail(`the thread ended with code ${code}`)));
  });
}
