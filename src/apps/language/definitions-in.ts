/** A definition by the form of its text alone. */
export interface WrittenDefinition {
  readonly name: string;
  /** `(a, b)`, `[x \in S]`, or empty. */
  readonly parameters: string;
  /** Of the name. */
  readonly start: number;
}

/** What a text defines outside of LETs, without parsing it. Cost: linear. */
export function definitionsIn(text: string): readonly WrittenDefinition[] {
  return [...text.matchAll(/^(?:LOCAL +)?(\w+) *(\([^=\n]*\)|\[[^=\n]*\])? *==(?!=)/gm)].map((match) => ({
    name: match[1],
    parameters: match[2] ?? "",
    start: match.index + match[0].indexOf(match[1], match[0].startsWith("LOCAL ") ? 6 : 0),
  }));
}
