import type { TracePage } from "../../../commands/report/index.ts";
import type { JsonDiagnostic } from "../../../core/diagnostic/index.ts";
import type { PageModel, TraceQueries } from "../queries.ts";

export const commands = ["check", "explore", "prove", "explain"] as const;
export type Command = (typeof commands)[number];

/** The result of a command. */
export interface RunResult {
  readonly headline: string;
  readonly isGood: boolean;
  /** The text that the command line would print. */
  readonly text: string;
  /** The first counterexample. */
  readonly page: TracePage | null;
}

/** The queries that the playground sends to its engine. */
export interface PlaygroundQueries extends TraceQueries {
  /** Returns the errors and warnings of a model. */
  findings(model: PageModel): readonly JsonDiagnostic[];
  /** The configuration that `talus init` writes; null if the spec has errors. With `keepsValid`, the model's own
   *  configuration if that has no errors. */
  configure(query: { readonly model: PageModel; readonly keepsValid: boolean }): string | null;
  run(query: { readonly command: Command; readonly model: PageModel; readonly length: number | undefined }): RunResult;
  /** A trace of one initial state, or why the model has none. */
  begin(model: PageModel): RunResult;
}
