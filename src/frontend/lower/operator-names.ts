import { builtin, builtinsOf } from "../../core/ir/builtins.ts";

/** Other spellings of an operator, and the one that stands for it in scopes and in the IR. */
const synonyms: ReadonlyMap<string, string> = new Map([
  ["/=", "#"],
  ["\\neq", "#"],
  ["\\lnot", "~"],
  ["\\neg", "~"],
  ["\\land", "/\\"],
  ["\\lor", "\\/"],
  ["\\equiv", "<=>"],
  ["\\cup", "\\union"],
  ["\\cap", "\\intersect"],
  ["\\setminus", "\\"],
  ["<=", "\\leq"],
  ["=<", "\\leq"],
  [">=", "\\geq"],
  ["\\circ", "\\o"],
  ["(+)", "\\oplus"],
  ["(-)", "\\ominus"],
  ["(.)", "\\odot"],
  ["(/)", "\\oslash"],
  ["(\\X)", "\\otimes"],
  ["\\times", "\\X"],
]);

/** The spelling under which an operator is known. Identifiers are returned as they are. */
export function canonicalName(text: string): string {
  return synonyms.get(text) ?? text;
}

/** The spelling that most specs have, for messages. */
export function usualName(text: string): string {
  return text === "\\leq" ? "<=" : text === "\\geq" ? ">=" : text;
}

const ofLanguage = builtinsOf(null).map((name) => [name, builtin(name).takes.length] as const);

/** Operators of the language with their number of arguments: always in scope, and no module may define them. Those that are
 *  listed here have a form of their own in the IR. */
export const languageOperators: ReadonlyMap<string, number> = new Map<string, number>([
  ...ofLanguage.filter(([, arity]) => arity > 0),
  ["/\\", 2],
  ["\\/", 2],
  ["\\X", 2],
  ["'", 1],
  ["UNCHANGED", 1],
  ["ENABLED", 1],
  ["[]", 1],
  ["<>", 1],
  ["~>", 2],
  ["-+->", 2],
]);

/** Names of the language that are not operators with arguments. */
export const languageConstants: ReadonlySet<string> = new Set([
  ...ofLanguage.filter(([, arity]) => arity === 0).map(([name]) => name),
  "TRUE",
  "FALSE",
]);

/** Whether the name is written as a symbol, not as an identifier. */
export function isSymbolic(name: string): boolean {
  return !/^\w/.test(name);
}
