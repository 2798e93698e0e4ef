// The protocol between a page and the engine in its web worker.
import type { TracePage } from "../../commands/report/index.ts";
import type { ModelRequest } from "../../frontend/model/index.ts";
import type { Trace, TraceState } from "../../core/trace/index.ts";

/** A model as plain data: `files` has the texts that it can read, by path. */
export interface PageModel {
  readonly request: ModelRequest;
  readonly files: Readonly<Record<string, string>>;
}

/** The queries about a trace that a page sends to the engine in its web worker. All values are plain data. */
export interface TraceQueries {
  /** Loads the model that all other queries refer to, and returns its errors. */
  open(model: PageModel): readonly string[];
  /** The states that can follow the last one of a path; the initial states for an empty path. */
  next(path: Trace): readonly TraceState[];
  /** Returns a behaviour that extends `path` to the same violation as `goal`, or a sentence if it finds none. */
  complete(query: { readonly path: Trace; readonly goal: Trace; readonly length: number }): TracePage | string;
  /** The text of an expression's value in each state. */
  values(query: { readonly expression: string; readonly trace: Trace }): readonly string[];
}

/** A set of named queries. Each takes one argument and returns one answer, both sent between threads. */
export type QueriesOf<Q> = { readonly [K in keyof Q]: (query: never) => unknown };

type ArgumentOf<F> = F extends (query: infer A) => unknown ? A : never;
type Reply<F> = F extends (query: never) => infer R ? R : never;

/** Sends a query to the engine. If it fails, the promise rejects with the reason. */
export type Ask<Q extends QueriesOf<Q> = TraceQueries> = <K extends keyof Q & string>(
  name: K,
  query: ArgumentOf<Q[K]>,
) => Promise<Reply<Q[K]>>;

/** The handlers that answer the queries in the web worker. */
export type Handlers<Q extends QueriesOf<Q>> = {
  readonly [K in keyof Q]: (query: ArgumentOf<Q[K]>) => Promise<Reply<Q[K]>>;
};

/** A query on its way to the worker. The reply has the same `id`. */
export interface QueryMessage {
  readonly id: number;
  readonly name: string;
  readonly question: unknown;
}

export type ReplyMessage =
  { readonly id: number; readonly answer: unknown } | { readonly id: number; readonly error: string };

/** The name of the web worker that answers queries. */
export const engineName = "talus engine";
