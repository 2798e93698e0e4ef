// Talus as a library. `readModel` reads a spec with its configuration; every other function asks one question about it
// and answers with values. `toJson`, `toText`, `filesOf` and `exitCodeOf` write an answer down as the command line does.
import { diskHost } from "./model/disk-host.ts";
import type { Model, ModelRequest } from "./model/index.ts";
import { readModel as readFrom } from "./model/read-model.ts";
import type { FileHost } from "./module/loaded.ts";

export {
  type Answer,
  type Checked,
  type Compared,
  type Covered,
  type Evaluated,
  exitCodeOf,
  filesOf,
  type Followed,
  headline,
  type OutFile,
  pageFiles,
  type Parsed,
  type Replayed,
  type Report,
  type TextOptions,
  toJson,
  toText,
  version,
  type Written,
} from "./answer/index.ts";
export type { Obligation } from "./answer/obligation.ts";
export type { Diagnostic } from "./diagnostic/index.ts";
export type { Verdict } from "./engines/verdict.ts";
export { diskHost } from "./model/disk-host.ts";
export type { Model, ModelRequest } from "./model/index.ts";
export { memoryHost } from "./model/memory-host.ts";
export type { FileHost } from "./module/loaded.ts";
export {
  check,
  type CheckOptions,
  compare,
  type CompareOptions,
  configure,
  type ConfigureOptions,
  dfs,
  type DfsOptions,
  evaluate,
  explain,
  type ExplainOptions,
  explore,
  type ExploreOptions,
  type Accepted,
  exportModel,
  type ExportOptions,
  follow,
  type Following,
  induct,
  type InductOptions,
  parse,
  prove,
  type ProveOptions,
  replay,
  type ReplayOptions,
  type RunOptions,
  type Step,
  simulate,
  type SimulateOptions,
  tests,
  type TestsOptions,
  trace,
  type TraceOptions,
  translate,
  type TranslateOptions,
} from "./run/index.ts";
export {
  exitCodeOfSuite,
  junitXml,
  type RecordedFile,
  recordedFiles,
  type Suite,
  suiteJson,
  suiteText,
  type Tested,
  testModels,
  type TestOptions,
} from "./suite/index.ts";
export type { Trace, TraceState } from "./trace/index.ts";
export type { Value } from "./value/value.ts";

/** Reads a spec with its configuration: from the disk, or from a `host` that has other texts (see `memoryHost`). A model
 *  with errors is returned like any other: `diagnostics` says what is wrong, and so does every answer about it. */
export async function readModel(request: ModelRequest, host: FileHost = diskHost()): Promise<Model> {
  return readFrom(request, host);
}
