// The messages between the three parties of `supervise`: the parent process, the watchdog in the main thread of the
// child process, and the worker thread that does the work.
import type { Leftover } from "../base/leftover.ts";
import type { Span } from "../base/span.ts";

/** Why supervised work ended without a result; "incomplete": its call stack overflowed; "killed": a SIGKILL that neither
 *  Talus nor the kernel's OOM killer is known to have sent. */
export type CutReason = "timeout" | "interrupted" | "memory" | "incomplete" | "killed";

/** How supervised work ended. */
export type Ending<Result> =
  | { readonly kind: "done"; readonly result: Result; readonly residentMegabytes: number }
  | { readonly kind: "cut"; readonly reason: CutReason };

/** An exception of the child, as plain data. */
export interface Crash {
  readonly kind: "crash";
  readonly message: string;
  readonly stack: string;
  readonly span?: Span | undefined;
}

/** Reports that the child has created or released an external resource. */
export interface LeftoverMessage {
  readonly kind: "leftover";
  readonly leftover: Leftover;
  readonly exists: boolean;
}

/** From the worker to the parent process. */
export type ChildMessage<Event, Result> =
  { readonly kind: "event"; readonly event: Event } | LeftoverMessage | Ending<Result> | Crash;

/** The `workerData` of the worker. */
export interface WorkerStart<Request> {
  readonly request: Request;
  /** The file descriptor of the pipe for its messages. */
  readonly pipe: number;
  /** Whether further requests may follow. */
  readonly isWarm: boolean;
}

/** From the parent process to the watchdog. */
export type ParentMessage =
  | {
      readonly kind: "start";
      /** The user's NODE_EXTRA_CA_CERTS, which a prestarted child lacks. */
      readonly extraCertificates: string | undefined;
      /** The worker's bundle. */
      readonly name: string;
      readonly megabytes: number;
      readonly data: WorkerStart<unknown>;
    }
  | WorkerOrder<unknown>;

/** From the parent process to the running worker; "again" only after it has sent a result. */
export type WorkerOrder<Request> =
  { readonly kind: "interrupt" } | { readonly kind: "again"; readonly request: Request; readonly directory: string };
