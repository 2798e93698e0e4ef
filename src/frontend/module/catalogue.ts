import { type Catalogue, diagnosticsOf } from "../../core/diagnostic/diagnostic.ts";

/** Lists the first few names. */
const someOf = (names: readonly string[]): string =>
  names.length <= 4 ? names.join(", ") : `${names.slice(0, 3).join(", ")} and ${names.length - 3} more`;

/** Warnings about which text of a PlusCal module is checked. */
export const plusCalTextCatalogue = {
  W206: {
    kind: "advice",
    text: () => "this PlusCal algorithm is not checked, because the module declares variables outside of it",
    hint: "to check it, write the lines \\* BEGIN TRANSLATION and \\* END TRANSLATION after it",
  },
  W207: {
    kind: "advice",
    text: (p: { name: string; checked: string }) =>
      `the PlusCal algorithm '${p.name}' has changed since it was translated; the ${p.checked === "algorithm" ? "current algorithm" : "stale translation"} is checked`,
    hint: "talus translate writes the new translation into the file",
  },
  W208: {
    kind: "advice",
    text: (p: { name: string; checked: string }) =>
      `the translation of the PlusCal algorithm '${p.name}' was edited; the ${p.checked === "algorithm" ? "algorithm" : "edited translation"} is checked`,
    hint: "to discard the edits, run talus translate --force, which keeps a backup",
  },
  W209: {
    kind: "advice",
    text: () => "this PlusCal algorithm is not checked, because it is outside the module",
    hint: "move the comment between ---- MODULE Name ---- and ====",
  },
  W210: {
    kind: "advice",
    text: (p: { name: string; option: string; checked: string | null }) =>
      `the translation assumes the option ${p.option}, which the PlusCal algorithm '${p.name}' does not state; ${p.checked === null ? "a temporal property must hold with and without it" : `the ${p.checked} is checked`}`,
    hint: "if you removed 'fair' or an option, run talus translate; otherwise state the option: (* PlusCal options (...) *)",
  },
  W211: {
    kind: "advice",
    text: (p: { reason: string }) =>
      `the PlusCal algorithm does not translate, and only the translation in the file is checked: ${p.reason}`,
  },
  W216: {
    kind: "advice",
    text: (p: { name: string; different: readonly string[]; checked: string | null }) =>
      `the PlusCal algorithm '${p.name}' and its translation differ in ${someOf(p.different)}, and the file does not show which is current; ${p.checked === null ? "a check succeeds only if both pass" : `the ${p.checked} is checked`}`,
    hint: "talus check --pluscal algorithm or --pluscal translation selects one; talus translate --force replaces the translation",
  },
  W217: {
    kind: "housekeeping",
    text: (p: { reason: string }) =>
      `the translation is not checked, because the model does not load with it: ${p.reason}`,
  },
  W218: {
    kind: "housekeeping",
    text: (p: { text: string; other: string }) => `this result is about the ${p.text}; ${p.other}`,
  },
  W219: {
    kind: "advice",
    text: () => "this PlusCal algorithm is not checked: only the first one inside the module is",
    hint: "move it to a file of its own, or below the last line of the module",
  },
} as const satisfies Catalogue;

/** Findings about whole modules: files, names of modules, EXTENDS and INSTANCE. */
export const moduleCatalogue = {
  ...plusCalTextCatalogue,
  E201: { text: (p: { path: string; reason: string }) => `cannot read '${p.path}': ${p.reason}` },
  E202: {
    text: (p: { name: string; near: string | null }) =>
      `module '${p.name}' is not found${p.near === null ? "" : `; did you mean '${p.near}'?`}`,
    repair: (p: { near: string | null }) => p.near,
  },
  E203: {
    text: (p: { cycle: readonly string[] }) => `circular module dependency: ${p.cycle.join(" -> ")}`,
    hint: "move the shared definitions into a third module",
  },
  E204: {
    text: (p: { module: string; file: string }) => `the file '${p.file}' does not contain module '${p.module}'`,
    hint: "a module M belongs in the file M.tla",
  },
  E205: {
    text: (p: { path: string }) => `'${p.path}' contains no module`,
    hint: "a module starts with ---- MODULE Name ---- and ends with ====",
  },
  E260: {
    text: (p: { name: string; user: string }) =>
      `this module declares variables, and hides the library module '${p.name}', which '${p.user}' extends`,
    hint: "rename this module and its file",
  },
  E263: {
    text: () => "the translation of this PlusCal algorithm has no end, so it cannot be compared with the algorithm",
    hint: "write the line \\* END TRANSLATION after it",
  },
  W212: {
    kind: "housekeeping",
    text: (p: { name: string; path: string; placeholder: boolean; isLoaded: boolean }) =>
      `Talus does not run the Java override of '${p.name}' in ${p.path}; ${p.isLoaded ? "TLC would, so a result that needs it is 'unknown'" : p.placeholder ? "its TLA+ definition is a placeholder, so a result that needs it is 'unknown'" : "its TLA+ definition is used"}`,
    hint: "replace it in the configuration with a definition in TLA+: Op <- MyOp. Only `talus tlc` distrusts a definition that is not a placeholder",
  },
  W213: {
    kind: "housekeeping",
    text: (p: { file: string; path: string }) =>
      `'${p.path}' is used, but TLC would read the different '${p.file}' of the working directory`,
    hint: "rename one of the two, or run from the directory of the spec",
  },
  N214: {
    text: (p: { names: readonly string[]; path: string }) =>
      `the built-in ${p.names.join(", ")} replace${p.names.length === 1 ? "s" : ""} the definition${p.names.length === 1 ? "" : "s"} in '${p.path}', which TLC or Apalache override too`,
    hint: "to use a definition of your own, replace the operator in the configuration: Op <- MyOp",
  },
  N261: {
    text: (p: { name: string; path: string }) =>
      `${p.name} in '${p.path}' differs from the built-in fold, so it is evaluated as written, which can slow down the symbolic engines`,
    hint: "if it is meant to be the usual fold, delete this copy of the module: Talus has the module built in",
  },
  N262: {
    text: () => "this translation is not checked in place of the algorithm, which has errors",
    hint: "for a dialect of PlusCal that Talus does not read, --pluscal translation checks the translation",
  },
} as const satisfies Catalogue;

export const moduleDiagnostic = diagnosticsOf(moduleCatalogue);
