/** A definition found by pattern matching on the text, without parsing. */
export interface WrittenDefinition {
  readonly name: string;
  /** `(a, b)`, `[x \in S]`, or empty. */
  readonly parameters: string;
  /** The offset of the name. */
  readonly start: number;
}

/** `Name ==`, `Name(a, b) ==` or `Name[x \in S] ==` at the start of a line, with an optional LOCAL. */
const definitionHead = /^(?:LOCAL +)?(\w+) *(\([^=\n]*\)|\[[^=\n]*\])? *==(?!=)/gm;

/** Finds the top-level definitions of a text without parsing it. Cost: linear. */
export function definitionsIn(text: string): readonly WrittenDefinition[] {
  return [...text.matchAll(definitionHead)].map((match) => {
    const [head, name, parameters = ""] = match;
    const afterLocal = head.startsWith("LOCAL ") ? "LOCAL ".length : 0;
    return { name, parameters, start: match.index + head.indexOf(name, afterLocal) };
  });
}
