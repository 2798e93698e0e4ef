// outside: functions of plain values that TLA+ text cannot define, for the texts in `module/library`: JSON and CSV
// texts, files that a spec reads, the environment, numbers written as strings. Input: a name and evaluated arguments.
// Output: a value, or a `Refusal` with its reason. Both evaluators call the same functions: they convert data and
// decide nothing. Only the host writes files. Start reading at `call-outside.ts`.
export { callOutside, returnsPlainData, environmentValue, withholdEnvironment } from "./call-outside.ts";
export { fileWriteOf } from "./file-write.ts";
export { nothingOutside, Refusal } from "./outside.ts";
