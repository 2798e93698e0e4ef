/** Converts the text of a number, as JSON spells it. */
type Convert = (source: string) => unknown;

/**
 * Parses JSON. A double keeps only 15 digits, so a longer number is passed to `longInteger`, or to `longDecimal` if it
 * has a fraction or an exponent. Throws the errors of JSON.parse.
 */
export function parseJson(text: string, longInteger: Convert, longDecimal: Convert = Number): unknown {
  if (!/[\d.]{16}/.test(text)) return JSON.parse(text); // a reviver is slow, and most texts need none
  return JSON.parse(text, (_, value: unknown, { source = "" }) => {
    if (typeof value !== "number" || source.length < 16) return value;
    return /^-?\d+$/.test(source) ? longInteger(source) : longDecimal(source);
  });
}
