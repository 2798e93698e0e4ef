import type { TracePage } from "../../api/report/index.ts";
import type { ModelRequest } from "../../frontend/model/index.ts";
import type { Trace, TraceState } from "../../core/trace/index.ts";

/** A model as plain data: `files` has the texts that it can read, by path. */
export interface PageModel {
  readonly request: ModelRequest;
  readonly files: Readonly<Record<string, string>>;
}

/** Questions about a trace to the engine in its worker thread, and their answers, as plain data. */
export interface TraceQuestions {
  /** The model that all others are about; its errors, if it has any. */
  open(model: PageModel): readonly string[];
  /** The states that can follow the last one of a path; the initial states for an empty path. */
  next(path: Trace): readonly TraceState[];
  /** A behaviour that begins with the path and ends in the violation that `goal` shows; else a sentence. */
  complete(question: { readonly path: Trace; readonly goal: Trace; readonly length: number }): TracePage | string;
  /** The text of an expression's value in each state. */
  values(question: { readonly expression: string; readonly trace: Trace }): readonly string[];
}

/** Questions by name: each has one argument and an answer that cross between threads. */
type QuestionsOf<Q> = { readonly [K in keyof Q]: (question: never) => unknown };

type Question<F> = F extends (question: infer A) => unknown ? A : never;
type Reply<F> = F extends (question: never) => infer R ? R : never;

/** Asks the engine; rejects with an error that says why there is no answer. */
export type Ask<Q extends QuestionsOf<Q> = TraceQuestions> = <K extends keyof Q & string>(
  name: K,
  question: Question<Q[K]>,
) => Promise<Reply<Q[K]>>;

/** What answers them in the worker thread. */
export type Answers<Q extends QuestionsOf<Q>> = {
  readonly [K in keyof Q]: (question: Question<Q[K]>) => Promise<Reply<Q[K]>>;
};

export interface Asked {
  readonly id: number;
  readonly name: string;
  readonly question: unknown;
}

export type Answered =
  { readonly id: number; readonly answer: unknown } | { readonly id: number; readonly error: string };

/** The name of the worker thread that answers. */
export const engineName = "talus engine";
