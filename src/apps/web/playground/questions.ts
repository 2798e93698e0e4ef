import type { TracePage } from "../../../api/report/index.ts";
import type { JsonDiagnostic } from "../../../core/diagnostic/index.ts";
import type { PageModel, TraceQuestions } from "../questions.ts";

export const commands = ["check", "explore", "prove", "explain"] as const;
export type Command = (typeof commands)[number];

/** What a command has found out. */
export interface Found {
  readonly headline: string;
  readonly isGood: boolean;
  /** What the command line shows. */
  readonly text: string;
  /** The first counterexample. */
  readonly page: TracePage | null;
}

/** Questions of the playground to its engine. */
export interface PlaygroundQuestions extends TraceQuestions {
  /** What is wrong with a model, or worth a warning. */
  findings(model: PageModel): readonly JsonDiagnostic[];
  /** The configuration that `talus init` writes; null if the spec has errors. With `keepsValid`, the model's own
   *  configuration if that has no errors. */
  configure(question: { readonly model: PageModel; readonly keepsValid: boolean }): string | null;
  run(question: { readonly command: Command; readonly model: PageModel; readonly length: number | undefined }): Found;
  /** A trace of one initial state, or why the model has none. */
  begin(model: PageModel): Found;
}
