// The parent's side of supervised work. The work runs in a worker thread (`serve-supervisor.node.ts`) of a child
// process, whose main thread is a watchdog (`watchdog-worker.ts`). The worker sends its events and its result through a
// pipe. Orders to the child, and crash reports of the watchdog, use Node's IPC channel.
import { AsyncResource } from "node:async_hooks";
import { type ChildProcess, spawn } from "node:child_process";
import type { EventEmitter } from "node:events";
import { existsSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { InternalError } from "../base/invariant.ts";
import { outOfMemoryKills } from "../base/platform.node.ts";
import { deadlineIn } from "./clock.ts";
import { frameReader } from "./frames.node.ts";
import { Leftovers } from "./leftovers.node.ts";
import { defaultMegabytes } from "./memory.node.ts";
import type { ChildMessage, Crash, CutReason, Ending, ParentMessage } from "./supervised-messages.ts";
import { tuning } from "./tuning.ts";
import { type Child, WarmChild } from "./warm-child.node.ts";
import { workerFile } from "./worker-file.ts";

/** The limits of supervised work, and the receiver of its events. */
export interface Supervision<Event> {
  /** The memory budget; null: the default. */
  readonly megabytes: number | null;
  /** The user's time limit. The work should obey it by itself; it is killed a grace period later. */
  readonly timeoutSeconds: number | null;
  /** Asks the work to end, and kills it a grace period later. */
  readonly soon: AbortSignal;
  /** Replaces the default grace period. */
  readonly graceSeconds?: number | undefined;
  /** Kills it at once. */
  readonly now: AbortSignal;
  readonly onEvent: (event: Event) => void;
  /** Reuses its child, and keeps the child for the next run if the work ends by itself, within its limits. */
  readonly warm?: WarmChild | undefined;
  /** Settings that outlive the work in its child, which is therefore reused only for equal ones. */
  readonly settings?: unknown;
}

/**
 * Runs the worker bundle `name`, which calls `serveSupervisor`, in a child process. A thread would not do: V8 aborts
 * the whole process when one allocation exceeds a heap limit. Resolves when the child is gone or idle, its external
 * solvers are gone, and every event has been delivered. Throws `InternalError` for a bug of Talus.
 */
export async function supervise<Event, Result>(
  name: string,
  request: unknown,
  options: Supervision<Event>,
): Promise<Ending<Result>> {
  if (options.soon.aborted) return { kind: "cut", reason: "interrupted" };
  const { warm = sharedChildren, megabytes: given, timeoutSeconds, soon } = options;
  const megabytes = given ?? defaultMegabytes();
  const key = JSON.stringify([name, megabytes, process.env, options.settings]);
  const idle = warm?.take(key);
  const { child, pipe } = idle ?? (await takeChild());
  const leftovers = new Leftovers();
  const earlierKills = outOfMemoryKills();
  const deadline = deadlineIn(timeoutSeconds);
  const ended = new AbortController(); // aborted once the child is gone or idle
  let last: Ending<Result> | Crash | undefined; // how the work ended
  let errors = ""; // the end of the child's standard error
  const isReusable = (ending: Ending<Result> | Crash): boolean =>
    ending.kind === "done" &&
    ending.residentMegabytes <= Math.min(tuning.supervisor.warm.megabytes, megabytes / 2) &&
    leftovers.isEmpty &&
    !(child.killed || soon.aborted || deadline.expired());
  const receive = (message: ChildMessage<Event, Result>): void => {
    if (message.kind === "event") return options.onEvent(message.event);
    if (message.kind === "leftover") return leftovers.note(message);
    // a result may still be in the pipe when the child is killed
    if (last === undefined || message.kind === "done") last = message;
    if (warm !== undefined && isReusable(message)) ended.abort();
    else child.kill("SIGKILL");
  };
  const listen = <T>(source: EventEmitter | null | undefined, event: string, listener: (value: T) => void): void => {
    const bound = AsyncResource.bind(listener); // a reused child emits in the context of the call that started it
    source?.on(event, bound);
    ended.signal.addEventListener("abort", () => source?.off(event, bound));
  };
  listen(child.stdio[pipe], "data", frameReader(receive));
  listen(child, "message", (crash: Crash) => receive(crash));
  listen(child, "close", () => ended.abort());
  listen(child.stderr, "data", (chunk: Buffer) => {
    errors = `${errors}${chunk}`.slice(-maxErrorCharacters);
  });
  const extraCertificates = process.env.NODE_EXTRA_CA_CERTS;
  const data = { request, pipe, isWarm: warm !== undefined };
  if (idle == null) send(child, { kind: "start", name, extraCertificates, megabytes, data });
  else send(child, { kind: "again", request, directory: process.cwd() });
  const release = enforceLimits(child, options, (reason) => receive({ kind: "cut", reason }));
  await new Promise((resolve) => ended.signal.addEventListener("abort", resolve));
  release();
  if (last !== undefined && isReusable(last)) warm?.keep({ child, pipe }, key);
  else child.kill("SIGKILL");
  leftovers.remove();
  const ending = last ?? causeOfDeath(child, errors, earlierKills);
  if (ending.kind === "crash")
    throw Object.assign(new InternalError(ending.message, ending.span), { stack: ending.stack });
  if (ending.kind === "done" && errors !== "") process.stderr.write(errors);
  return ending;
}

/** Enough for V8's fatal error message with its native stack trace. */
export const maxErrorCharacters = 100_000;

/** The file descriptor of standard error. */
const stderr = 2;

/** The default of `Supervision.warm`. */
let sharedChildren: WarmChild | undefined;

/** Lets all later runs reuse up to `count` idle children. For a process that runs many command lines. */
export function reuseChildren(count: number): void {
  sharedChildren = new WarmChild(count);
}

/** The child that `prestartChild` has started. */
let spare: Promise<Child | null> | null = null;

/** Starts the child of the next `supervise` now, so that it boots while this process loads its own code. The work
 *  must not use TLS: the child skips any extra CA certificates, which take Node longer to load than all the rest. */
export function prestartChild(): void {
  if (sharedChildren !== undefined) return;
  // after a failure `supervise` tries again, and reports the cause
  spare = startChild({ NODE_EXTRA_CA_CERTS: undefined }).catch(() => null);
}

/** Returns the prestarted child if it is still alive, and otherwise starts one. */
export async function takeChild(): Promise<Child> {
  const taken = spare;
  spare = null;
  const ready = await taken;
  const isAlive = ready !== null && ready.child.exitCode === null && ready.child.signalCode === null;
  return isAlive ? ready : startChild();
}

async function startChild(overrides: NodeJS.ProcessEnv = {}): Promise<Child> {
  // The child inherits the named descriptors under their own numbers, so the pipe takes the next number after them.
  const named = namedDescriptors();
  const pipe = Math.max(stderr, ...named) + 1;
  const before = Array.from({ length: pipe }, (_, fd) => {
    if (fd === stderr) return "pipe";
    return named.includes(fd) ? fd : "ignore";
  });
  // these options would override the heap limit of every worker
  const NODE_OPTIONS = process.env.NODE_OPTIONS?.replace(/--max[-_](old|semi)[-_]space[-_]size\S*/g, "");
  const child = spawn(process.execPath, [fileURLToPath(workerFile("watchdog-worker"))], {
    env: { ...process.env, NODE_OPTIONS, ...overrides },
    stdio: [...before, "pipe", "ipc"],
    serialization: "advanced",
    windowsHide: true,
  });
  await new Promise((resolve, reject) => child.once("spawn", resolve).on("error", reject));
  return { child, pipe };
}

/** Returns the file descriptors that the command line names as files, as in `/dev/stdin < trace.json`. */
function namedDescriptors(): readonly number[] {
  return process.argv.flatMap((word) => {
    if (word === "-") return [0];
    const [path, fd = 0] = /\/dev\/stdin$|\/(?:dev|proc\/self)\/fd\/(\d+)$/.exec(word) ?? [];
    return path !== undefined && existsSync(path) ? [Number(fd)] : [];
  });
}

export function send(child: ChildProcess, message: ParentMessage): void {
  child.send(message, () => {}); // a child that cannot receive it has died, which "close" reports
}

/** Calls `cut` when the child has to be killed; returns a function that cancels that. */
function enforceLimits(
  child: ChildProcess,
  { timeoutSeconds, soon, now, graceSeconds = tuning.supervisor.graceSeconds }: Omit<Supervision<unknown>, "onEvent">,
  cut: (reason: CutReason) => void,
): () => void {
  const cancellations: (() => void)[] = [];
  const cutAfter = (seconds: number, reason: CutReason): void => {
    cancellations.push(deadlineIn(seconds).onExpiry(() => cut(reason)));
  };
  const onAbort = (signal: AbortSignal, action: () => void): void => {
    if (signal.aborted) action();
    signal.addEventListener("abort", action);
    cancellations.push(() => signal.removeEventListener("abort", action));
  };
  if (timeoutSeconds !== null) cutAfter(timeoutSeconds + graceSeconds, "timeout");
  onAbort(soon, () => {
    send(child, { kind: "interrupt" });
    cutAfter(graceSeconds, "interrupted");
  });
  onAbort(now, () => cut("interrupted"));
  return () => cancellations.forEach((cancel) => cancel());
}

/** Classifies the end of a child that sent no result. The watchdog says so if it kills the child for its memory, and
 *  the kernel counts its own kills. */
export function causeOfDeath(
  { signalCode, exitCode }: ChildProcess,
  errors: string,
  earlierKills: number,
): Ending<never> | Crash {
  const outOfMemory = /out of memory|\bOOM\b|allocation failed|invalid (array|size|table)|bad_alloc|failed to reserve/i;
  if (outOfMemory.test(errors)) return { kind: "cut", reason: "memory" };
  if (signalCode === "SIGKILL") return { kind: "cut", reason: outOfMemoryKills() > earlierKills ? "memory" : "killed" };
  // a signal to the whole process group, before the child could ignore it
  if (signalCode === "SIGINT" || signalCode === "SIGTERM" || signalCode === "SIGHUP")
    return { kind: "cut", reason: "interrupted" };
  if (signalCode === "SIGXCPU") return { kind: "cut", reason: "timeout" };
  // like every internal error, the message states the invariant that was broken
  const message = `the checking process ends with a result (it ended with ${signalCode ?? `code ${exitCode}`})`;
  return { kind: "crash", message, stack: errors };
}
