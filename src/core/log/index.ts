// log: what an implementation has written down about its steps. Input: JSON lines, or a trace in the Informal Trace
// Format. Output: for each line what it states (`log-line.ts`), and whether a value is as a line says (`misfits.ts`).
// Invariant: what a line leaves out is unknown, never false. Start reading at `log-line.ts`.
export { actionsOf, type LogLine, type LogLineResult, readLine } from "./log-line.ts";
export { isList, isObject, type Json, jsonOf } from "./json.ts";
export { type Misfit, misfitsOf, textOf } from "./misfits.ts";
export { type LogProblem, readJson, readLog } from "./read-log.ts";
export { logOfTrace } from "./log-of-trace.ts";
export { openLogs } from "./open-logs.ts";
