import type { TracePage } from "../../../api/report/index.ts";
import type { JsonDiagnostic } from "../../../core/diagnostic/index.ts";
import type { PageModel, TraceQuestions } from "../questions.ts";

export const commands = ["check", "explore", "prove", "explain"] as const;
export type Command = (typeof commands)[number];

/** The result of a command. */
export interface Found {
  readonly headline: string;
  readonly isGood: boolean;
  /** The text that the command line would print. */
  readonly text: string;
  /** The first counterexample. */
  readonly page: TracePage | null;
}

/** The queries that the playground sends to its engine. */
export interface PlaygroundQuestions extends TraceQuestions {
  /** Returns the errors and warnings of a model. */
  findings(model: PageModel): readonly JsonDiagnostic[];
  /** The configuration that `talus init` writes; null if the spec has errors. With `keepsValid`, the model's own
   *  configuration if that has no errors. */
  configure(question: { readonly model: PageModel; readonly keepsValid: boolean }): string | null;
  run(question: { readonly command: Command; readonly model: PageModel; readonly length: number | undefined }): Found;
  /** A trace of one initial state, or why the model has none. */
  begin(model: PageModel): Found;
}
