import { HighlightStyle, StreamLanguage, syntaxHighlighting } from "@codemirror/language";
import { tags } from "@lezer/highlight";

/** Colours for TLA+ text: comments, strings, numbers, keywords and the names of definitions. */
const language = StreamLanguage.define<{ depth: number }>({
  name: "tla",
  startState: () => ({ depth: 0 }),
  token(stream, state) {
    if (state.depth > 0) {
      if (stream.match("(*")) state.depth++;
      else if (stream.match("*)")) state.depth--;
      else stream.next();
      return "comment";
    }
    if (stream.match("(*")) {
      state.depth = 1;
      return "comment";
    }
    if (stream.match(/^\\\*.*/) || stream.match(/^(-{4,}|={4,})/)) return "comment";
    if (stream.match(/^"(?:\\.|[^"\\])*"?/)) return "string";
    if (stream.match(/^\d+/)) return "number";
    if (stream.match(/^(?:[A-Z]{2,}_?)+\b(?!\w)/) || stream.match(/^\\[a-zA-Z]+/)) return "keyword";
    if (stream.sol() && stream.match(/^\w+(?=[^=]*==)/)) return "definition";
    if (!stream.match(/^\w+/)) stream.next();
    return null;
  },
  tokenTable: { definition: tags.definition(tags.variableName) },
});

const colors = HighlightStyle.define([
  { tag: tags.comment, color: "var(--faint)" },
  { tag: tags.string, color: "var(--holds)" },
  { tag: tags.keyword, color: "var(--accent)" },
  { tag: tags.definition(tags.variableName), fontWeight: "600" },
]);

export const tla = [language, syntaxHighlighting(colors)];
