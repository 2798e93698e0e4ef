/** A definition found by pattern matching on the text, without parsing. */
export interface WrittenDefinition {
  readonly name: string;
  /** `(a, b)`, `[x \in S]`, or empty. */
  readonly parameters: string;
  /** The offset of the name. */
  readonly start: number;
}

/** Finds the top-level definitions of a text without parsing it. Cost: linear. */
export function definitionsIn(text: string): readonly WrittenDefinition[] {
  return [...text.matchAll(/^(?:LOCAL +)?(\w+) *(\([^=\n]*\)|\[[^=\n]*\])? *==(?!=)/gm)].map((match) => ({
    name: match[1],
    parameters: match[2] ?? "",
    start: match.index + match[0].indexOf(match[1], match[0].startsWith("LOCAL ") ? 6 : 0),
  }));
}
