// api: the commands as functions. Input: a `Model` and options, each with a default. Output: an `Answer`, even for an
// invalid model or a spent limit. Only a bug in Talus throws. Start reading at `check.ts`.
export { check, type CheckOptions } from "./check.ts";
export { compare, type CompareOptions } from "./compare.ts";
export { configure, type ConfigureOptions } from "./configure.ts";
export { dfs, type DfsOptions } from "./dfs.ts";
export { evaluate, type EvaluateOptions } from "./evaluate.ts";
export { explain, type ExplainOptions } from "./explain.ts";
export { explore, type ExploreOptions } from "./explore.ts";
export { exportModel, type ExportOptions } from "./export.ts";
export { type Accepted, follow, type Following, type Step } from "./follow.ts";
export { induct, type InductOptions } from "./induct.ts";
export { mutate, type MutateOptions } from "./mutate.ts";
export type { Options, RunOptions } from "./options.ts";
export { parse } from "./parse.ts";
export { prove, type ProveOptions } from "./prove.ts";
export { replay, type ReplayOptions } from "./replay.ts";
export { translate, type TranslateOptions } from "./translate.ts";
export { simulate, type SimulateOptions } from "./simulate.ts";
export { step, type StepOptions } from "./step.ts";
export { type PathCheck, type SymbolicPath, symbolicPath, type SymbolicPathOptions } from "./symbolic-path.ts";
export { tests, type TestsOptions } from "./tests.ts";
export { trace, type TraceOptions } from "./trace.ts";
