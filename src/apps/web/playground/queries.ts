import type { TracePage } from "../../../commands/report/index.ts";
import type { JsonDiagnostic } from "../../../core/diagnostic/index.ts";
import type { PageModel, TraceQueries } from "../queries.ts";
import type { Draft } from "./workspace.ts";

export const searches = ["check", "explore", "prove", "explain"] as const;
/** "step" starts an interactive simulation. */
export type Command = (typeof searches)[number] | "step";

/** The result of a command. */
export interface RunResult {
  readonly headline: string;
  /** "holds" is shown in green, and "open" is any result that is neither that nor an error. */
  readonly tone: "holds" | "open" | "fails";
  /** The run did not answer in time when the user stopped it, so only its progress is known. */
  readonly isCutOff?: boolean;
  /** Sentences that say what was checked, and what was not. */
  readonly scope: readonly string[];
  /** The report of the command line. Without a `page`, it lacks the headline. */
  readonly text: string;
  /** The first counterexample. */
  readonly page: TracePage | null;
}

/** How far a run has got. A report has only the fields that it changes. */
export interface RunProgress {
  /** The greatest number of steps that a search has finished. */
  readonly depth?: number;
  /** The distinct states of the explicit search. */
  readonly states?: number;
  /** The headline of the result, if the run were stopped now. */
  readonly partial?: string;
}

export interface RunQuery {
  readonly command: Command;
  readonly model: PageModel;
  /** The bound of `check` and `explain`. */
  readonly length: number | undefined;
}

export type ReportRun = (progress: RunProgress & { readonly note?: string }) => void;

/** The queries that the playground sends to its engine. */
export interface PlaygroundQueries extends TraceQueries {
  /** Returns the errors and warnings of a model. */
  findings(model: PageModel): readonly JsonDiagnostic[];
  /** The configuration that `talus init` writes; null if the spec has errors. */
  configure(model: PageModel): string | null;
  run(query: RunQuery, report: ReportRun): RunResult;
  /** Makes the run in progress answer with its partial result. */
  stop(query: null): void;
}

/** Converts a draft to the model that the engine reads. */
export const modelOf = ({ files, spec, config }: Draft): PageModel => ({ files, request: { spec, config } });
