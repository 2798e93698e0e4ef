// report: the output formats. Input: an `Answer`. Output: JSON (`toJson`), text (`toText`) and files (`filesOf`).
// Invariant: a format adds no information to the answer. Start reading at `to-json.ts`.
export { commandLine, type GivenOption, optionsOfRequest } from "./command-line.ts";
export { filesOf, profileFiles } from "./files.ts";
export type { OutFile } from "./out-file.ts";
export { pageFiles } from "./page-files.ts";
export type { GraphPage } from "./graph-files.ts";
export type { ProofCell, ProofPage } from "./proof-page.ts";
export type { RefinementJson } from "./explain-json.ts";
export { pageOfCounterexample, pageOfTrace, type PagePlace, type TracePage } from "./trace-page.ts";
export type { BecauseJson, DisabledJson, LeafJson, ReasonJson, ValueJson, WhyJson } from "./explain-json.ts";
export { refusalSentence } from "./refusal-sentence.ts";
export { profileJson } from "./profile-json.ts";
export { errorReport, type Report } from "./report.ts";
export { toJson } from "./to-json.ts";
export { profileText } from "./text/profile-text.ts";
export type { Style } from "./text/style.ts";
export { type TextOptions, toText } from "./text/to-text.ts";
export { essential, plain, type Section, textOf, withLead } from "./text/section.ts";
export { sectionsOf } from "./text/to-text.ts";
export { verdictsText } from "./text/verdict-text.ts";
export { version } from "./version.ts";
