import type { Diagnostic } from "../../core/diagnostic/diagnostic.ts";

const operators: ReadonlyMap<string, readonly [string, string]> = new Map([
  ["&&", ["/\\", "conjunction is written '/\\'"]],
  ["||", ["\\/", "disjunction is written '\\/'"]],
  ["not", ["~", "negation is written '~'"]],
  [":=", ["=", "equality is written '='; only PlusCal has ':='"]],
]);

const capitals: ReadonlySet<string> = new Set(["TRUE", "FALSE", "BOOLEAN", "STRING"]);

/** How TLA+ writes an unknown name or operator that other languages have; null for any other name. */
export function foreignSpelling(name: string): Pick<Diagnostic, "hint" | "repair"> | null {
  const word = name.toUpperCase();
  const [text, hint] = capitals.has(word) ? [word, `write ${word} in capitals`] : (operators.get(name) ?? []);
  return text === undefined ? null : { hint, repair: { kind: "replace", text } };
}
