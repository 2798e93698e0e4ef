/** The prefix of a string that stands for a long integer between the two steps of `parseJson`. */
const mark = "\u0000number ";

/**
 * Parses JSON. JSON.parse rounds integers beyond 2^53, so the digits of each integer that may be that large are passed
 * to `longInteger` instead. Throws the errors of JSON.parse.
 */
export function parseJson(text: string, longInteger: (digits: string) => unknown): unknown {
  if (!/\d{16}/.test(text)) return JSON.parse(text);
  return JSON.parse(withLongNumbersQuoted(text), (_, value: unknown) =>
    typeof value === "string" && value.startsWith(mark) ? longInteger(value.slice(mark.length)) : value,
  );
}

/** Rewrites long integers as strings that start with `mark`, which JSON can contain only as an escape sequence. */
function withLongNumbersQuoted(text: string): string {
  let inString = false;
  // the tokens are escape sequences, quotes and numbers
  return text.replace(/\\[^]|"|-?\d[\d.eE+-]*/g, (token) => {
    if (token === '"') inString = !inString;
    return !inString && /^-?\d{16,}$/.test(token) ? `"\\u0000number ${token}"` : token;
  });
}
