import { printValue, type Value } from "../value/index.ts";
import { partsOf, type ValuePart } from "./parts.ts";
import { shorten } from "./shorten.ts";

/** A component with its text. `id` identifies it across values: its key, its index, or in a set its text. */
interface Component extends ValuePart {
  readonly id: string;
  readonly text: string;
}

const kindOf = (value: Value): string => (typeof value === "object" ? value.kind : "scalar");

function componentsOf(value: Value): readonly Component[] {
  return partsOf(value).parts.map((part, i) => {
    const text = printValue(part.value);
    return { ...part, text, id: part.label || (kindOf(value) === "tuple" ? `${i + 1}: ` : text) };
  });
}

/**
 * Like `shorten`, for a value that is shown beside `others`: it keeps the components that tell it from them, even
 * beyond `width`. So unequal values get unequal texts. An element of a sequence has its index if others are omitted
 * before it, as in `<<..., 4: "x">>`.
 */
export function shortenAmong(value: Value, others: readonly Value[], width: number): string {
  const whole = printValue(value);
  const { open, close, separator, parts } = partsOf(value);
  if (whole.length <= width || parts.length === 0) return whole;
  const rivals = others.filter((other) => kindOf(other) === kindOf(value) && printValue(other) !== whole);
  if (rivals.length === 0) return shorten(value, width);
  const own = componentsOf(value);
  const theirs = rivals.map((rival) => new Map(componentsOf(rival).map((part) => [part.id, part])));
  // against a rival that only has more components, the last one shows where this value ends
  const telling = new Set(
    theirs.map((rival) => own.find(({ id, text }) => rival.get(id)?.text !== text) ?? own[own.length - 1]),
  );
  const room = (width - open.length - close.length - 2 * (separator.length + "...".length)) / telling.size;
  const texts = own.flatMap((part, i) => {
    if (!telling.has(part)) return i > 0 && !telling.has(own[i - 1]) ? [] : ["..."];
    const counterparts = theirs.flatMap((rival) =>
      kindOf(value) === "set" ? [...rival.values()] : (rival.get(part.id) ?? []),
    );
    const isIndexed = kindOf(value) === "tuple" && !own.slice(0, i).every((earlier) => telling.has(earlier));
    const label = isIndexed ? part.id : part.label;
    const inner = counterparts.map((counterpart) => counterpart.value);
    return [label + shortenAmong(part.value, inner, room - label.length)];
  });
  return open + texts.join(separator) + close;
}
