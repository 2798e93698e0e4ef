import { useState } from "preact/hooks";
import { inReadingOrder, layoutValue, shorten } from "../../../core/trace/index.ts";
import { equalValues, printValue, type Value } from "../../../core/value/index.ts";
import { keepArrows } from "./keep-arrows.tsx";

/** Characters of a line for a whole value. */
const columns = 72;

interface Props {
  readonly value: Value | undefined;
  readonly before?: Value | undefined;
  /** Characters that there is room for; a longer value is cut until it is clicked. */
  readonly room: number;
}

/** A value of a state. Where it differs from the one `before`, that is shown as well if both fit. */
export function ValueCell({ value, before, room }: Props) {
  const [isWhole, setWhole] = useState(false);
  if (value === undefined) return <span class="absent">–</span>;
  if (isWhole)
    return (
      <button type="button" class="value whole" onClick={() => setWhole(false)} title="Collapse">
        {layoutValue(inReadingOrder(value), columns).join("\n")}
      </button>
    );
  const whole = textOf(value);
  const fits = whole.length <= (pairsOf(value) === null ? room : 3 * room); // pairs read well on several lines
  const short = fits ? whole : shorten(inReadingOrder(value), room);
  const old = before === undefined || equalValues(before, value) ? "" : textOf(before);
  const text =
    old === "" ? (
      keepArrows(short)
    ) : (
      <>
        {old.length + short.length <= 2 * room && (
          <>
            <del>{keepArrows(old)}</del>{" "}
          </>
        )}
        <ins>{keepArrows(short)}</ins>
      </>
    );
  if (fits) return <span class="value">{text}</span>;
  return (
    <button type="button" class="value" onClick={() => setWhole(true)} title="Expand">
      {text}
    </button>
  );
}

/** The value on one line of about `width` characters. */
export function shortText(value: Value, width: number): string {
  return pairsOf(value) ?? shorten(inReadingOrder(value), width);
}

/** A small function between names and numbers reads `s1→0, s2→3`. */
function textOf(value: Value): string {
  return pairsOf(value) ?? printValue(inReadingOrder(value));
}

function pairsOf(value: Value): string | null {
  const isShort = (part: Value): boolean => typeof part !== "object" || part.kind === "model";
  if (typeof value !== "object" || value.kind !== "function" || value.keys.length > 5) return null;
  if (![...value.keys, ...value.values].every(isShort)) return null;
  return value.keys.map((key, i) => `${printValue(key)}→${printValue(value.values[i])}`).join(", ");
}
