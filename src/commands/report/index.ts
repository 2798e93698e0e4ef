// report: the output formats. Input: an `Answer`. Output: JSON (`toJson`), text (`toText`) and files (`filesOf`).
// Invariant: a format adds no information to the answer. Start reading at `to-json.ts`.
export { commandLine, type GivenOption, instanceCommand, talusLine, optionsOfRequest } from "./command-line.ts";
export { filesOf, profileFiles } from "./files.ts";
export type { OutFile } from "./out-file.ts";
export { pageFiles, type GraphPage, type ProofCell, type ProofPage } from "./page-files.ts";
export type {
  RefinementJson,
  BecauseJson,
  DisabledJson,
  LeafJson,
  ReasonJson,
  ValueJson,
  WhyJson,
} from "./explain-json.ts";
export { pageOfCounterexample, pageOfTrace, type PagePlace, type TracePage } from "./trace-page.ts";
export { type CheckRow, type ResultPage, resultPageFiles } from "./result-page.ts";
export { refusalSentence } from "./refusal-sentence.ts";
export { profileJson } from "./profile-json.ts";
export { errorReport, type Report } from "./report.ts";
export { toJson } from "./to-json.ts";
export { condenseDiagnostics } from "./text/condense-diagnostics.ts";
export { profileText } from "./text/profile-text.ts";
export type { Style } from "./text/style.ts";
export { type TextOptions, toText, sectionsOf } from "./text/to-text.ts";
export { essential, plain, type Section, textOf, withLead } from "./text/section.ts";
export { verdictsText } from "./text/verdict-text.ts";
export { version } from "./version.ts";
export { withCauseOfEnd } from "./text/induction-text.ts";
