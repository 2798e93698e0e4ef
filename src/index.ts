// Talus as a library. `readModel` reads a spec with its configuration; every other function asks one question about it
// and answers with values. `toJson`, `toText`, `filesOf` and `exitCodeOf` write an answer down as the command line does.
import { diskHost } from "./frontend/model/disk-host.ts";
import type { Model, ModelRequest } from "./frontend/model/index.ts";
import { readIndependentModel } from "./frontend/model/read-model.ts";
import type { FileHost } from "./frontend/module/loaded.ts";
import { asCall } from "./runtime/index.ts";

export {
  type Answer,
  type Checked,
  type Compared,
  type Covered,
  type Evaluated,
  exitCodeOf,
  type Followed,
  headline,
  type Parsed,
  type Replayed,
  type Stepped,
  type Written,
} from "./commands/answer/index.ts";
export {
  type OutFile,
  type Report,
  type TextOptions,
  version,
} from "./commands/report/index.ts";
export {
  check,
  compare,
  configure,
  dfs,
  evaluate,
  explain,
  explore,
  exportModel,
  filesOf,
  follow,
  induct,
  mutate,
  pageFiles,
  parse,
  prove,
  replay,
  simulate,
  step,
  symbolicPath,
  tests,
  toJson,
  toText,
  trace,
  translate,
} from "./commands/api/library.ts";
export { type HintStore, hintsInFile, hintsInMemory } from "./commands/api/hint-stores.ts";
export type { Obligation } from "./semantics/verdict/obligation.ts";
export type { Diagnostic } from "./core/diagnostic/index.ts";
export type { Json as LogValue, Observed } from "./core/log/index.ts";
export type { Verdict } from "./semantics/verdict/verdict.ts";
export { diskHost } from "./frontend/model/disk-host.ts";
export type { Model, ModelRequest } from "./frontend/model/index.ts";
export { memoryHost } from "./frontend/model/memory-host.ts";
export { writingHost } from "./frontend/model/writing-host.ts";
export type { FileHost } from "./frontend/module/loaded.ts";
export type {
  CheckOptions,
  CompareOptions,
  ConfigureOptions,
  DfsOptions,
  EvaluateOptions,
  ExplainOptions,
  ExploreOptions,
  Accepted,
  ExportOptions,
  Following,
  InductOptions,
  MutateOptions,
  PathCheck,
  ProveOptions,
  ReplayOptions,
  RunOptions,
  Step,
  StepOptions,
  SimulateOptions,
  SymbolicPath,
  SymbolicPathOptions,
  TestsOptions,
  TraceOptions,
  TranslateOptions,
} from "./commands/api/index.ts";
export { type Suite, type Tested, testModels, type TestOptions } from "./commands/suite/index.ts";
export type { Mutant, MutationReport } from "./commands/answer/mutation.ts";
export type { Trace, TraceState } from "./core/trace/index.ts";
export { type PlainValue, toJavaScript } from "./core/value/to-javascript.ts";
export type { Value } from "./core/value/value.ts";

/** Reads a spec with its configuration: from the disk, or from a `host` that has other texts (see `memoryHost`). A model
 *  with errors is returned like any other: `diagnostics` says what is wrong, and so does every answer about it. */
export async function readModel(request: ModelRequest, host: FileHost = diskHost()): Promise<Model> {
  const { readSpec } = await import("./commands/api/read-spec.ts");
  return (await asCall(() => readSpec(request, host, { read: readIndependentModel }))).model;
}
