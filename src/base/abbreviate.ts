import { formatCount } from "./format-count.ts";

/** Returns a text for a message. One of more than `maxLength` characters loses its middle, and says how much. */
export function abbreviate(text: string, maxLength = 200): string {
  if (text.length <= maxLength) return text;
  // no cut splits a surrogate pair
  const start = text.slice(0, 0.7 * maxLength).replace(/[\ud800-\udbff]$/, "");
  const end = text.slice(-0.1 * maxLength).replace(/^[\udc00-\udfff]/, "");
  return `${start}... (${formatCount(text.length - start.length - end.length)} more characters) ...${end}`;
}
