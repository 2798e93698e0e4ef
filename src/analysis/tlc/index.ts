// tlc: TLC as a third witness. Input: modules, a configuration, `tla2tools.jar`. Output: its verdict and counts, read
// from what it prints. Everything runs on copies in a temporary directory. Start reading at `run-tlc.ts`, then
// `parse-output.ts`; `replay-model.ts` hands it a trace of ours.
export { boundedModel, type BoundedContext, livenessModel } from "./bounded-model.ts";
export { splitMessages } from "./messages.ts";
export { readDump, readState } from "./read-state.ts";
export { parseTlcOutput, type TlcLasso, type TlcRun, type TlcVerdict } from "./parse-output.ts";
export { isPlainJson, isSameTrace, loadTraceModel, type ReplayClaim, replayModel } from "./replay-model.ts";
export { moduleWithoutTheorems } from "./without-theorems.ts";
export { runTlc, type TlcAnswer, type TlcModel, type TlcSettings } from "./run-tlc.ts";
