const mark = "\u0000number ";

/** The value of a JSON text. JSON.parse rounds integers beyond 2^53, so `longInteger` makes something of the text of each
 *  that may be one. Throws what JSON.parse throws. */
export function parseJson(text: string, longInteger: (digits: string) => unknown): unknown {
  if (!/\d{16}/.test(text)) return JSON.parse(text);
  return JSON.parse(withLongNumbersQuoted(text), (_, value: unknown) =>
    typeof value === "string" && value.startsWith(mark) ? longInteger(value.slice(mark.length)) : value,
  );
}

/** Long numbers as strings with a mark that a JSON text can hold only if it is escaped. */
function withLongNumbersQuoted(text: string): string {
  let inString = false;
  return text.replace(/\\[^]|"|-?\d[\d.eE+-]*/g, (token) => {
    if (token === '"') inString = !inString;
    return !inString && /^-?\d{16,}$/.test(token) ? `"\\u0000number ${token}"` : token;
  });
}
