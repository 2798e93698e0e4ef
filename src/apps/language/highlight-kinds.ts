/** The kinds of highlighted text, named as LSP's semantic token types. */
export const highlightKinds = [
  "comment",
  "string",
  "number",
  "keyword",
  "operator",
  "namespace",
  "variable",
  "parameter",
  "function",
  "property",
] as const;
