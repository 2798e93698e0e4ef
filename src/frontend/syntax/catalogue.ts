import { diagnosticsOf, type Catalogue } from "../../core/diagnostic/diagnostic.ts";

/** Operators of other languages, and those of TLA+. */
const connectives: ReadonlyMap<string, string> = new Map([
  ["and", "/\\"],
  ["or", "\\/"],
  ["not", "~"],
  ["!", "~"],
  ["<>", "#"],
]);

/** Everything that can be wrong with a text before names are looked at. */
export const syntaxCatalogue = {
  E101: {
    text: (p: { character: string }) => `unexpected character ${p.character}`,
    hint: "text that is not TLA+ belongs in a comment, (* ... *) or \\* ...",
  },
  E102: { text: () => "this string has no closing '\"'", hint: "a string cannot span lines" },
  E103: { text: () => "this comment is never closed", hint: "comments nest: each '(*' needs its own '*)'" },
  E104: { text: (p: { after: string; found: string }) => `expected an expression after ${p.after}, found ${p.found}` },
  E105: {
    text: (p: { expected: string; after: string; found: string }) =>
      `expected ${p.expected} after ${p.after}, found ${p.found}`,
  },
  E106: {
    text: (p: { opening: string; expected: string }) => `this ${p.opening} is never closed: ${p.expected} is missing`,
  },
  E107: { text: (p: { closing: string }) => `unmatched ${p.closing}` },
  E108: {
    text: (p: { left: string; right: string }) => `'${p.left}' and '${p.right}' have conflicting precedence`,
    hint: "add parentheses to make the grouping explicit",
  },
  E109: {
    text: (p: { found: string; bullet: string; opening: string }) =>
      `${p.found} is not indented past the bullet '${p.bullet}' of its list, so it ends the list while ${p.opening} is open`,
    hint: "indent it further than the bullet",
  },
  E110: {
    text: () => "there is no module in this file",
    hint: "a module begins with ---- MODULE Name ---- and ends with ====",
  },
  E111: {
    text: (p: { name: string }) => `module ${p.name} has no closing '===='`,
    hint: "a module ends with a line of at least four '='",
  },
  E112: {
    text: (p: { name: string; found: string }) => `expected '==' in the definition of ${p.name}, found '${p.found}'`,
    hint: "'==' defines, '=' compares",
    repair: () => "==",
  },
  E113: { text: () => "this is nested too deeply to parse", hint: "split it into several definitions" },
  E114: {
    text: () => "the text before this '::' is not a label",
    hint: "a label is a name, or a name with names as arguments: lab(x, y) :: e",
  },
  E115: {
    text: () => "put parentheses around the labelled expression: the label changes how it is parsed",
  },
  E116: {
    text: (p: { step: string }) => `the proof step ${p.step} has the wrong level`,
    hint: "the steps of a proof have the same level; a subproof has a higher one",
  },
  E117: { text: (p: { step: string }) => `the proof step ${p.step} is referenced outside a proof` },
  E118: {
    text: (p: { found: string }) => `unexpected ${p.found} after a complete expression or declaration`,
    hint: "an operator, a comma or the '==' of a definition may be missing",
  },
  E119: { text: () => "this kind of proof step cannot have a proof" },
  E120: {
    text: (p: { escape: string }) => `'${p.escape}' is not a valid escape sequence`,
    hint: 'the escapes are \\\\ \\" \\n \\t \\r \\f',
  },
  E121: { text: () => "'\\X' is not an infix operator and cannot be passed as an argument" },
  E122: {
    text: (p: { operator: string }) => `${p.operator} needs an action in parentheses after its subscript`,
    hint: "write WF_vars(Action)",
  },
  E123: {
    text: (p: { found: string }) => `expected a declaration or a definition, found ${p.found}`,
    hint: "a definition is written Name == ..., a declaration CONSTANTS A, B or VARIABLES x, y",
  },
  E124: { text: () => "this proof has no QED step", hint: "end the proof with a step such as <1> QED" },
  E125: { text: (p: { name: string }) => `expected '==' after the left side of the definition of ${p.name}` },
  E126: {
    text: () => "'!=' is not a TLA+ operator",
    hint: "inequality is written '#' or '/='",
    repair: () => "#",
  },
  E127: {
    text: () => "'==' inside an expression",
    hint: "'==' defines; equality is written '='",
    repair: () => "=",
  },
  E128: {
    text: () => "expected an expression, found a single quote",
    hint: "strings use double quotes; a prime follows its operand, as in x'",
  },
  E129: {
    text: (p: { word: string; keyword: string }) =>
      `'${p.word}' is not a keyword, and an identifier is not expected here`,
    hint: "keywords are written in capitals, and \\in with a backslash",
    repair: (p: { keyword: string }) => p.keyword,
  },
  E130: { text: () => "LAMBDA is only allowed as an operator argument or after '<-'" },
  E131: {
    text: () => "a single expression in '[' and ']' is not valid TLA+",
    hint: "sets are {a}, sequences <<a>>, and a function is applied as f[a]",
  },
  E132: {
    text: (p: { operator: string }) => `'${p.operator}' needs a left operand`,
    hint: "the prefix operators are ~, -, [], <>, ENABLED, UNCHANGED, DOMAIN, SUBSET and UNION",
  },
  E133: { text: (p: { step: string }) => `the proof step ${p.step} has a name, so its level must be a number` },
  E134: {
    text: (p: { operator: string; comparison: string }) =>
      `'${p.operator}' binds tighter than '${p.comparison}', so it does not join two comparisons`,
    hint: "conjunction is written '/\\', disjunction '\\/'",
  },
  E135: {
    text: (p: { found: string }) => `'${p.found}' is not an operator here`,
    hint: "'~' means not, '/\\' means and, '\\/' means or, '#' means unequal",
    repair: (p: { found: string }) => connectives.get(p.found) ?? null,
  },
  E137: {
    text: () => "this string has a character that is not valid UTF-8",
    hint: "save the file in UTF-8",
  },
  W103: {
    kind: "advice",
    text: (p: { prefix: string; infix: string }) =>
      `this is read as ${p.prefix} (a ${p.infix} b), but older versions of TLC read it as (${p.prefix} a) ${p.infix} b`,
    hint: "add parentheses to make the grouping explicit",
  },
  N104: {
    text: (p: { prefix: string; infix: string }) =>
      `this is read as (${p.prefix} a) ${p.infix} b, as in older versions of TLC; the current one rejects it`,
    hint: "add parentheses to make the grouping explicit",
  },
  W101: {
    kind: "advice",
    text: (p: { symbol: string }) =>
      `this '${p.symbol}' is not aligned with the bullets above it, so it belongs to the item before it`,
    hint: "align the bullets of a list in one column",
  },
  E136: {
    text: (p: { operator: string }) => `the fairness condition ${p.operator} has no subscript`,
    hint: "write WF_vars(Action) or SF_vars(Action), where vars is the tuple of all variables",
  },
} as const satisfies Catalogue;

/** Builds the diagnostics of this folder. */
export const syntaxDiagnostic = diagnosticsOf(syntaxCatalogue);
