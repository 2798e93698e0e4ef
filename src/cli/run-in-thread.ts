import { timerMilliseconds } from "../runtime/timer-milliseconds.ts";
import { totalmem } from "node:os";
import { Worker } from "node:worker_threads";
import { InternalError } from "../base/invariant.ts";
import type { Leftover } from "../base/leftover.ts";
import type { Reporter } from "../engines/report.ts";
import type { Outcome } from "./outcome.ts";
import type { KnownSoFar, LimitReason } from "./cut-short.ts";
import { removeLeftover } from "./remove-leftover.ts";
import type { RunMessage, RunOrder, RunRequest } from "./run-messages.ts";
import type { Signals } from "./signals.ts";

/** How long a thread that was asked to end may take to do so with a verdict of its own. */
const graceMilliseconds = 1_500;

/** Runs a check in a thread of its own, shows its outcome and comes back with what `show` does. When the thread does
 *  not end by itself soon after it was interrupted or the time limit has passed, or when its heap overflows, the
 *  outcome is `unknown` up to the last step that it reported as finished. The thread is ended after the outcome is
 *  shown, and with it all that it has started outside. Throws `InternalError` for a bug of Talus. */
export async function runInThread<T>(
  order: RunOrder,
  reporter: Reporter,
  signals: Signals,
  show: (outcome: Outcome) => T,
): Promise<T> {
  if (signals.soon.aborted) return show(await cutShort("interrupted", nothingKnown, order));
  const worker = new Worker(new URL("./run-worker.js", import.meta.url), {
    workerData: order,
    stdout: false,
    stderr: false,
    resourceLimits: { maxOldGenerationSizeMb: order.options.memoryMegabytes ?? defaultMegabytes(), stackSizeMb: 64 },
  });
  const leftovers = new Map<string, Leftover>();
  const clean = (): void => leftovers.forEach(removeLeftover);
  process.once("exit", clean);
  const timers: NodeJS.Timeout[] = [];
  let known = nothingKnown;
  try {
    return show(
      await new Promise<Outcome>((resolve, reject) => {
        let draft: Outcome | null = null;
        const giveUp = (reason: LimitReason): void => resolve(draft ?? cutShort(reason, known, order));
        // after messages that have arrived, one of which may be the outcome
        const endNow = (reason: LimitReason): void => void setImmediate(giveUp, reason);
        const endSoon = (reason: LimitReason): void => void timers.push(setTimeout(endNow, graceMilliseconds, reason));
        const onInterrupt = (): void => {
          worker.postMessage({ kind: "interrupt" } satisfies RunRequest);
          endSoon("interrupted");
        };
        signals.soon.addEventListener("abort", onInterrupt, { once: true });
        signals.now.addEventListener("abort", () => endNow("interrupted"), { once: true });
        const limit = order.options.timeoutSeconds;
        if (limit !== null) timers.push(setTimeout(() => endSoon("timeout"), timerMilliseconds(limit * 1000)));
        worker.on("message", (message: RunMessage) => {
          known = learn(known, message);
          if (message.kind === "draft") {
            ({ outcome: draft } = message);
            timers.push(setTimeout(endNow, timerMilliseconds(message.milliseconds + graceMilliseconds), "timeout"));
          }
          if (message.kind === "leftover") keep(leftovers, message);
          else if (message.kind === "too-deep") giveUp("incomplete");
          else receive(message, reporter, resolve, reject);
        });
        worker.on("error", (error) => (isOutOfMemory(error) ? giveUp("memory") : reject(error)));
        worker.on("exit", (code) =>
          reject(new InternalError(`the checking thread ends with an outcome (it ended with code ${code})`)),
        );
      }),
    );
  } finally {
    timers.forEach((timer) => clearTimeout(timer));
    await worker.terminate();
    clean();
    process.off("exit", clean);
  }
}

function keep(leftovers: Map<string, Leftover>, { leftover, exists }: Extract<RunMessage, { kind: "leftover" }>): void {
  const key = JSON.stringify(leftover);
  if (exists) leftovers.set(key, leftover);
  else leftovers.delete(key);
}

const nothingKnown: KnownSoFar = { depth: -1, terms: 0, states: null, solver: null, profile: null };

/** Loads its code only now: it needs most of the checker, which this thread does not use otherwise. */
async function cutShort(reason: LimitReason, known: KnownSoFar, order: RunOrder): Promise<Outcome> {
  const { outcomeOfCutShort } = await import("./cut-short.ts");
  return outcomeOfCutShort(reason, known, order);
}

function learn(known: KnownSoFar, message: RunMessage): KnownSoFar {
  if (message.kind === "profile") return { ...known, profile: message.forms };
  if (message.kind === "scope") return { ...known, scope: message.scope };
  if (message.kind !== "step") return known;
  const { depth, terms, done, states, solver } = message.progress;
  return {
    ...known,
    depth: done === true ? Math.max(known.depth, depth) : known.depth,
    terms,
    states: states ?? known.states,
    solver: solver ?? known.solver,
  };
}

function receive(
  message: Exclude<RunMessage, { kind: "too-deep" | "leftover" }>,
  reporter: Reporter,
  resolve: (outcome: Outcome) => void,
  reject: (error: Error) => void,
): void {
  switch (message.kind) {
    case "step":
      return reporter.step(message.progress);
    case "note":
      return reporter.note(message.text);
    case "draft":
    case "scope":
    case "profile":
      return;
    case "outcome":
      return resolve(message.outcome);
    case "bug": {
      const error = new InternalError(message.message, message.span ?? undefined);
      error.stack = message.stack;
      return reject(error);
    }
  }
}

/** Most of the machine's memory, within what V8 bears well. */
function defaultMegabytes(): number {
  return Math.max(512, Math.min(8192, Math.floor((totalmem() / 2 ** 20) * 0.6)));
}

function isOutOfMemory(error: unknown): boolean {
  return error instanceof Error && "code" in error && error.code === "ERR_WORKER_OUT_OF_MEMORY";
}
