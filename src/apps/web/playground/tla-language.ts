import { HighlightStyle, StreamLanguage, syntaxHighlighting } from "@codemirror/language";
import { tags } from "@lezer/highlight";
import { nextToken, type ScanState } from "../tla-tokens.ts";

const { comment, string, number, keyword, operator } = tags;
const tokenTable = { comment, string, number, keyword, operator, definition: tags.definition(tags.variableName) };

const language = StreamLanguage.define<ScanState>({
  name: "tla",
  startState: () => ({ depth: 0, algorithmDepth: 0 }),
  token(stream, state) {
    const { text, kind } = nextToken(stream.string, stream.pos, state);
    stream.pos += text.length;
    return kind;
  },
  tokenTable,
  // a prime is not an opening quote
  languageData: { closeBrackets: { brackets: ["(", "[", "{", '"'] } },
});

const colors = HighlightStyle.define(Object.entries(tokenTable).map(([kind, tag]) => ({ tag, class: `tla-${kind}` })));

/** Syntax highlighting for the editor, in the colours of the trace viewer. */
export const tla = [language, syntaxHighlighting(colors)];
