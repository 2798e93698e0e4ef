/**
 * Splits a comma-separated list of names and expressions. A comma inside brackets, in a string, or between the bound
 * variables of a quantifier, CHOOSE or LAMBDA does not split.
 */
export function splitList(text: string): readonly string[] {
  const parts: string[] = [];
  let start = 0;
  let depth = 0;
  let binders = 0; // top-level binders whose ":" is still to come
  const take = (end: number): void => {
    const part = text.slice(start, end).trim();
    if (part !== "") parts.push(part);
  };
  for (const { 0: token, index } of text.matchAll(tokens)) {
    if (opening.has(token)) depth++;
    else if (closing.has(token)) depth--;
    else if (depth > 0) continue;
    else if (token === ":") binders = Math.max(0, binders - 1);
    else if (binding.test(token)) binders++;
    else if (token === "," && binders === 0) {
      take(index);
      start = index + 1;
    }
  }
  take(text.length);
  return parts;
}

/** Strings, and symbols that contain other symbols, are matched as one token. */
const tokens = /"(?:\\.|[^"\\])*"|<<|>>|::|:>|<:|:=|[()[\]{},:⟨⟩]|\\AA?(?!\w)|\\EE?(?!\w)|[∀∃]|\b(?:CHOOSE|LAMBDA)\b/g;
const binding = /^(?:\\[AE]|[∀∃]|CHOOSE|LAMBDA)/;
const opening: ReadonlySet<string> = new Set(["(", "[", "{", "<<", "⟨"]);
const closing: ReadonlySet<string> = new Set([")", "]", "}", ">>", "⟩"]);
