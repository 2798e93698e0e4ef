// log: the steps that an implementation has recorded. Input: JSON lines, a JSON array, or a trace in the Informal Trace
// Format. Output: the statement of each line (`line-reader.ts`), its clock, and whether a value matches (`misfits.ts`).
// Invariant: anything that a line leaves out is unknown, never false. Start reading at `log-line.ts`.
export { type Clock, isAtMost, isBefore, readClock } from "./clock.ts";
export { fromJavaScript, type Observed } from "./from-javascript.ts";
export { actionsOf, type FieldRole, isCheckable, type LogLine, stepRoles } from "./log-line.ts";
export { LineReader } from "./line-reader.ts";
export {
  isComposite,
  isList,
  isObject,
  type Json,
  jsonOf,
  keyText,
  mapEntries,
  nullName,
  numberText,
  readJson,
  textOf,
  variantOf,
} from "./json.ts";
export { indexValues } from "./index-values.ts";
export { indexKeys, type Misfit, misfitsOf } from "./misfits.ts";
export { readLog } from "./read-log.ts";
export { logOfTrace } from "./log-of-trace.ts";
