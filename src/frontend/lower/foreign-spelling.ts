import type { Diagnostic } from "../../core/diagnostic/diagnostic.ts";

const operators: ReadonlyMap<string, { readonly text: string; readonly hint: string }> = new Map([
  ["&&", { text: "/\\", hint: "conjunction is written '/\\'" }],
  ["||", { text: "\\/", hint: "disjunction is written '\\/'" }],
  ["not", { text: "~", hint: "negation is written '~'" }],
  [":=", { text: "=", hint: "equality is written '='; only PlusCal has ':='" }],
]);

const capitals: ReadonlySet<string> = new Set(["TRUE", "FALSE", "BOOLEAN", "STRING"]);

/** Returns a hint and a quick fix for a spelling from other languages, such as `&&` or `true`; otherwise null. */
export function foreignSpelling(name: string): Pick<Diagnostic, "hint" | "repair"> | null {
  const word = name.toUpperCase();
  const fix = capitals.has(word) ? { text: word, hint: `write ${word} in capitals` } : operators.get(name);
  return fix === undefined ? null : { hint: fix.hint, repair: { kind: "replace", text: fix.text } };
}
