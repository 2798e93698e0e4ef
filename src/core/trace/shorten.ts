import { printValue } from "../value/index.ts";
import type { Value } from "../value/value.ts";
import { type ValuePart, partsOf } from "./parts.ts";

/**
 * Prints a value on one line of about `width` columns, with `...` for the trailing components that do not fit. A scalar
 * is never abbreviated.
 */
export function shorten(value: Value, width: number): string {
  const whole = printValue(value);
  const { open, close, separator, parts } = partsOf(value);
  if (whole.length <= width || parts.length === 0) return whole;
  const shown: string[] = [];
  let room = width - open.length - close.length - separator.length - "...".length;
  for (const { label, value: part } of parts) {
    const text = label + printValue(part);
    if (text.length > room) break;
    shown.push(text);
    room -= text.length + separator.length;
  }
  if (shown.length === 0) shown.push(shortenPart(parts[0], room));
  return open + [...shown, ...(shown.length < parts.length ? ["..."] : [])].join(separator) + close;
}

/** Abbreviates one component. A key that takes more than half of the width is abbreviated too. */
function shortenPart({ label, key, value }: ValuePart, width: number): string {
  if (key === null || label.length <= width / 2) return label + shorten(value, width - label.length);
  const valueText = shorten(value, width / 3);
  return `${shorten(key, width - valueText.length - " :> ".length)} :> ${valueText}`;
}
