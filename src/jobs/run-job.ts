import { timerMilliseconds } from "../runtime/timer-milliseconds.ts";
import { totalmem } from "node:os";
import type { Verdict } from "../engines/verdict.ts";
import { askThread } from "../run/race/ask-thread.ts";
import type { SentAnswer } from "../run/race/engine-messages.ts";
import { noAnswer } from "../run/race/no-answer.ts";
import type { Bundle } from "./bundle.ts";
import type { Job } from "./job.ts";

/** Seconds that an engine may take to notice its limit, and a model to be read. */
const graceSeconds = 10;

/** Answers a job in a thread of its own. A spent limit, memory included, is an `unknown`, and so is a bug of Talus. */
export async function runJob(job: Job, bundle: Bundle, signal: AbortSignal): Promise<SentAnswer> {
  const { timeoutSeconds, memoryMegabytes = defaultMegabytes() } = job.options;
  const limit = AbortSignal.timeout(timerMilliseconds((timeoutSeconds + graceSeconds) * 1000));
  const ended = AbortSignal.any([signal, limit]);
  const result = await askThread("job-worker", { job, bundle }, memoryMegabytes, ended);
  if (result === null) return unanswered(signal.aborted ? "interrupted" : "timeout", "");
  if (result.kind === "answer") return result.answer;
  const { failure, message } = result;
  if (failure === "memory") return unanswered("memory", "the checker's memory");
  return unanswered("incomplete", failure === "bug" ? `a bug in Talus: ${message}` : message);
}

/** The answer where there is none. */
export function unanswered(reason: Extract<Verdict, { kind: "unknown" }>["reason"], detail: string): SentAnswer {
  return noAnswer({ kind: "unknown", depth: -1, reason, detail });
}

/** Half of the machine's memory for one thread, within what V8 bears well. */
function defaultMegabytes(): number {
  return Math.max(512, Math.min(8192, Math.floor(totalmem() / 2 ** 21)));
}
