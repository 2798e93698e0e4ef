// answer: what a command found out about a model, as values, and the forms in which it is written down. Input: an
// `Answer`. Output: `toJson` for programs, `toText` for people, `filesOf` for disks, `exitCodeOf` for shells.
// Invariant: a form adds nothing that the values do not say. Start reading at `answer.ts`.
export { commandLine, type GivenOption, optionsOfRequest } from "./command-line.ts";
export { filesOf, type OutFile, profileFiles } from "./files.ts";
export { pageFiles } from "./page-files.ts";
export type { GraphPage } from "./graph-files.ts";
export { pageOfCounterexample, pageOfTrace, type PagePlace, type TracePage } from "./trace-page.ts";
export type { BecauseJson, DisabledJson, LeafJson, ReasonJson, ValueJson, WhyJson } from "./explain-json.ts";
export { refusalSentence } from "./refusal-sentence.ts";
export { profileJson } from "./profile-json.ts";
export { errorReport, type Report } from "./report.ts";
export { toJson } from "./to-json.ts";
export { profileText } from "./text/profile-text.ts";
export type { Style } from "./text/style.ts";
export { type TextOptions, toText } from "./text/to-text.ts";
export { version } from "./version.ts";
