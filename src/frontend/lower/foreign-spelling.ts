import type { Diagnostic } from "../../core/diagnostic/diagnostic.ts";

const operators: ReadonlyMap<string, readonly [string, string]> = new Map([
  ["&&", ["/\\", "conjunction is written '/\\'"]],
  ["||", ["\\/", "disjunction is written '\\/'"]],
  ["not", ["~", "negation is written '~'"]],
  [":=", ["=", "equality is written '='; only PlusCal has ':='"]],
]);

const capitals: ReadonlySet<string> = new Set(["TRUE", "FALSE", "BOOLEAN", "STRING"]);

/** Returns the TLA+ spelling of a name or operator from other languages, such as `&&`; null for any other name. */
export function foreignSpelling(name: string): Pick<Diagnostic, "hint" | "repair"> | null {
  const word = name.toUpperCase();
  const [text, hint] = capitals.has(word) ? [word, `write ${word} in capitals`] : (operators.get(name) ?? []);
  return text === undefined ? null : { hint, repair: { kind: "replace", text } };
}
