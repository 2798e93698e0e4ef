/** The roles that a part of a text can have, by the names of the protocol of editors. */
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
