// The protocol between a page and the engine in its web worker.
import type { TracePage } from "../../commands/report/index.ts";
import type { ModelRequest } from "../../frontend/model/index.ts";
import type { Trace, TraceState } from "../../core/trace/index.ts";

/** A model as plain data: `files` has the texts that it can read, by path. */
export interface PageModel {
  readonly request: ModelRequest;
  readonly files: Readonly<Record<string, string>>;
}

/** A check that is false in a state or on the step to it, or that cannot be evaluated there. */
export interface StateViolation {
  /** The index of the state. */
  readonly state: number;
  /** A clause such as `Invariant Safe is violated`. */
  readonly text: string;
}

/** The queries about a trace that a page sends to the engine in its web worker. All values are plain data. */
export interface TraceQueries {
  /** Loads the model that all other queries refer to, and returns its errors. */
  open(model: PageModel): readonly string[];
  /** The states that can follow the last one of a path; the initial states for an empty path. */
  next(path: Trace): readonly TraceState[];
  /** The checks that a path fails, in the order of its states. */
  violations(path: Trace): readonly StateViolation[];
  /** Returns a behaviour that extends `path` to the same violation as `goal`, or a sentence if it finds none. */
  complete(query: { readonly path: Trace; readonly goal: Trace; readonly length: number }): TracePage | string;
  /** The text of an expression's value in each state. */
  values(query: { readonly expression: string; readonly trace: Trace }): readonly string[];
}

/** A set of named queries. Each takes one argument and returns one answer, and may report its progress before. All
 *  three are sent between threads. */
export type QueriesOf<Q> = { readonly [K in keyof Q]: (query: never, report: never) => unknown };

type ArgumentOf<F> = F extends (query: infer A, report: never) => unknown ? A : never;
type Reporter<F> = F extends (query: never, report: infer R) => unknown ? R : never;
type Reply<F> = F extends (query: never, report: never) => infer R ? R : never;

/** Sends a query to the engine. If it fails, the promise rejects with the reason. */
export type Ask<Q extends QueriesOf<Q> = TraceQueries> = <K extends keyof Q & string>(
  name: K,
  query: ArgumentOf<Q[K]>,
  onProgress?: Reporter<Q[K]> & ((progress: never) => void),
) => Promise<Reply<Q[K]>>;

/** The handlers that answer the queries in the web worker. */
export type Handlers<Q extends QueriesOf<Q>> = {
  readonly [K in keyof Q]: (query: ArgumentOf<Q[K]>, report: Reporter<Q[K]>) => Promise<Reply<Q[K]>>;
};

/** A query on its way to the worker. The reply has the same `id`. */
export interface QueryMessage {
  readonly id: number;
  readonly name: string;
  readonly question: unknown;
}

export type ReplyMessage =
  | { readonly id: number; readonly progress: unknown }
  | { readonly id: number; readonly answer: unknown }
  | { readonly id: number; readonly error: string };

/** The name of the web worker that answers queries. */
export const engineName = "talus engine";
