import { type MessagePort, type ResourceLimits, Worker } from "node:worker_threads";
import { workerFile } from "./worker-file.ts";

export interface WorkerOptions {
  /** The heap limit. Default: Node's. */
  readonly megabytes?: number | undefined;
  /** Discard the worker's standard output and error, to which Z3 writes. Default false. */
  readonly isMuted?: boolean;
  /** The message ports inside `data`, which must be transferred. */
  readonly ports?: readonly MessagePort[];
}

/** Recursive operators nest deeply. */
const stackSizeMb = 64;

/** Starts the bundle `name`, or a file, as a worker thread with `data` as its `workerData`. */
export function startWorker(
  name: string | URL,
  data: unknown,
  { megabytes, isMuted = false, ports = [] }: WorkerOptions = {},
): Worker {
  return new Worker(typeof name === "string" ? workerFile(name) : name, {
    workerData: data,
    transferList: [...ports],
    resourceLimits: { stackSizeMb, ...(megabytes === undefined ? {} : heapLimits(megabytes)) },
    stdout: isMuted,
    stderr: isMuted,
    execArgv: [],
  });
}

/** The young generation comes on top of the limit, so a small heap gets less than V8's 48 MB of it. */
function heapLimits(megabytes: number): ResourceLimits {
  return { maxOldGenerationSizeMb: megabytes, maxYoungGenerationSizeMb: Math.min(48, Math.ceil(megabytes / 4)) };
}
