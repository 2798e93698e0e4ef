// language: editor queries on a text that is being edited. Input: a path, and a host that has the unsaved texts.
// Output: plain data with spans, in UTF-16 offsets. Nothing here knows a protocol. Start reading at `view.ts`, then
// `names-of-module.ts`.
export { callAt } from "./call-at.ts";
export { claimsOf, configOf, type Claim, modelTexts } from "./claims.ts";
export { definitionsIn } from "../../frontend/syntax/definitions-in.ts";
export { describe, type Description } from "./describe.ts";
export { findingsOf, modelOf } from "./findings.ts";
export { foldsOf } from "./folds.ts";
export { highlightKinds } from "./highlight-kinds.ts";
export { highlightsOf } from "./highlights.ts";
export { mentionsOf } from "./mentions.ts";
export { declarationOf, identityOf, type Occurrence } from "./occurrence.ts";
export { occurrenceAt, wordAt, type Environment, type View, viewOf } from "./view.ts";
export { outlineOf, type OutlineEntry } from "./outline.ts";
export { quickFixOf } from "./quick-fixes.ts";
export { parseAlgorithms, rememberParsed } from "./remember-parsed.ts";
export { rename, renameable, type TextEdit } from "./rename.ts";
export { type Suggestion, suggestionsAt } from "./suggestions.ts";
