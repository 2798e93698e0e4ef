import type { Verdict } from "../engines/verdict.ts";
import { type Result, bareResult } from "../portfolio/result.ts";
import type { Bundle } from "./bundle.ts";
import type { Job } from "./job.ts";
import { deathEvent } from "../portfolio/executors.ts";
import { isLast, type LastEvent } from "../portfolio/strategy.ts";
import { deadlineIn } from "../runtime/index.ts";
import { heapOfWorker } from "../runtime/memory.node.ts";
import { runInWorker } from "../runtime/run-in-worker.node.ts";

/** Seconds that an engine may take to notice its limit, and a model to be read. */
const graceSeconds = 10;

/** Answers a job in a thread of its own. A spent limit, memory included, is an `unknown`, and so is a bug of Talus. */
export async function runJob(job: Job, bundle: Bundle, signal: AbortSignal): Promise<Result> {
  const result = signal.aborted ? null : await lastEvent(job, bundle, signal);
  if (result === null) return unanswered(signal.aborted ? "interrupted" : "timeout", "");
  if (result.kind === "answer") return result.answer;
  const { failure, message } = result;
  if (failure === "memory") return unanswered("memory", "the checker's memory");
  return unanswered("incomplete", failure === "bug" ? `a bug in Talus: ${message}` : message);
}

/** The answer where there is none. */
export function unanswered(reason: Extract<Verdict, { kind: "unknown" }>["reason"], detail: string): Result {
  return bareResult({ kind: "unknown", depth: -1, reason, detail });
}

/** Null: the signal or the time limit has ended the worker. */
function lastEvent(job: Job, bundle: Bundle, signal: AbortSignal): Promise<LastEvent | null> {
  const { timeoutSeconds, memoryMegabytes: megabytes = heapOfWorker(undefined, 1) } = job.options;
  return new Promise((resolve) => {
    const end = (event: LastEvent | null): void => {
      cancelTimer();
      signal.removeEventListener("abort", cut);
      void running.stop().then(() => resolve(event));
    };
    const cut = (): void => end(null);
    const running = runInWorker(
      { entry: "job-worker", data: { job, bundle }, megabytes, onDeath: deathEvent },
      { emit: (event) => isLast(event) && end(event), worked: () => {}, ended: () => {} },
    );
    const cancelTimer = deadlineIn(timeoutSeconds + graceSeconds).onExpiry(cut);
    signal.addEventListener("abort", cut);
    running.allow(Infinity);
  });
}
