// Renders one value of a state, with its changes since the previous state and with long parts folded.
import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { type Change, changesOf, inReadingOrder, partsOf, placeText, shortenAmong } from "../../../core/trace/index.ts";
import { printValue, type Value, valueAt } from "../../../core/value/index.ts";
import { keepArrows } from "./keep-arrows.tsx";

/** A part of a value with more characters than this is folded. */
const foldWidth = 48;
/** The maximum number of changes that a cell lists, and of elements in one change. */
const maxChanges = 6;
/** A function between scalars with up to this many keys is printed as a list of pairs. */
const maxPairs = 5;
/** An unfolded part is told apart from this many parts before it and after it. */
const maxNeighbours = 8;
/** A value that the violated check reads starts unfolded, unless it has more parts than this. */
const maxUnfoldedParts = 40;

interface Props {
  readonly value: Value | undefined;
  readonly before?: Value | undefined;
  /** The available width in characters. A longer value is folded. */
  readonly room: number;
  /** The values in the same row, from which a shortened value must differ visibly. */
  readonly others: readonly Value[];
  /** The printed keys of each part that the violated check reads. These parts are always in sight. */
  readonly causes: readonly (readonly string[])[];
}

/** A value of a state. Where it differs from the one `before`, only the parts that changed are shown until it is
 *  unfolded. */
export function ValueCell({ value, before, room, others, causes }: Props) {
  if (value === undefined) return <span class="absent">–</span>;
  const changes = before === undefined ? [] : changesOf(before, value);
  const [first] = changes;
  // the summary shows the whole value if it is unchanged, or replaced as a whole
  const isWhole = first === undefined || (first.path.length === 0 && first.kind === "becomes");
  const summary =
    first === undefined
      ? keepArrows(fitted(value, others, room))
      : [
          ...changes.slice(0, maxChanges).map((change, i) => <ChangedPart key={i} change={change} room={room} />),
          changes.length > maxChanges && `and ${changes.length - maxChanges} more`,
        ];
  if (isWhole && fits(value, room)) return <span class="value">{summary}</span>;
  const isCause = causes.some((keys) => keys.length === 0);
  const replaced = changes
    .slice(0, maxChanges)
    .flatMap((change) => (change.kind === "becomes" && fits(change.after, room) ? [change.path.map(printValue)] : []));
  const hidden = causes.filter((keys) => !replaced.some((path) => path.every((key, i) => key === keys[i])));
  return (
    <>
      <Folded key={isCause} value={inReadingOrder(value)} startsOpen={isCause}>
        {summary}
      </Folded>
      {!isCause && hidden.slice(0, maxChanges).map((keys) => <Cause key={keys.join()} whole={value} keys={keys} />)}
    </>
  );
}

/** Shows the part of a value at these printed keys. */
function Cause({ whole, keys }: { readonly whole: Value; readonly keys: readonly string[] }) {
  const path: Value[] = [];
  for (const text of keys) {
    const key = keysOf(valueAt(whole, path)).find((one) => printValue(one) === text);
    if (key !== undefined) path.push(key);
    else break;
  }
  const part = inReadingOrder(valueAt(whole, path) ?? whole);
  const line = (
    <span class="part">
      <span class="path">{keepArrows(placeText("", path.map(inReadingOrder)))} </span>
      {keepArrows(fitted(part, [], foldWidth))}
    </span>
  );
  if (fits(part, foldWidth)) return <span class="value">{line}</span>;
  return (
    <Folded value={part} startsOpen>
      {line}
    </Folded>
  );
}

function keysOf(value: Value | undefined): readonly Value[] {
  if (typeof value !== "object") return [];
  if (value.kind === "tuple") return value.elements.map((_, i) => i + 1);
  if (value.kind === "record") return value.fields;
  return value.kind === "function" ? value.keys : [];
}

function ChangedPart({ change, room }: { readonly change: Change; readonly room: number }) {
  const path = placeText("", change.path.map(inReadingOrder));
  return (
    <span class="part">
      {path !== "" && <span class="path">{keepArrows(path)} </span>}
      <ChangeText change={change} room={room} />
    </span>
  );
}

/** Shows a change as deleted and inserted text. */
function ChangeText({ change, room }: { readonly change: Change; readonly room: number }) {
  const text = (value: Value, ...others: readonly Value[]) => keepArrows(fitted(value, others, room));
  const list = (values: readonly Value[]) => {
    const listed = values.slice(0, maxChanges).map((value, _, shown) => fitted(value, shown, room));
    return keepArrows(listed.join(", ") + (values.length > maxChanges ? ", ..." : ""));
  };
  switch (change.kind) {
    case "becomes":
      return (
        <>
          <del>{text(change.before, change.after)}</del> <ins>{text(change.after, change.before)}</ins>
        </>
      );
    case "new":
      return <ins>+ {text(change.value)}</ins>;
    case "gone":
      return <del>removed</del>;
    case "gains":
      return <ins>+ {list(change.elements)}</ins>;
    default:
      return (
        <>
          − <del>{list(change.elements)}</del>
        </>
      );
  }
}

/** A value folded under its summary. Each part gets a line, and long parts fold too. Only open parts are rendered. */
function Folded(props: { readonly value: Value; readonly startsOpen?: boolean; readonly children: ComponentChildren }) {
  const { value, startsOpen = false, children } = props;
  const { parts } = partsOf(value);
  const [isOpen, setOpen] = useState(startsOpen && parts.length <= maxUnfoldedParts);
  if (parts.length === 0) return <span class="value">{children}</span>;
  const isSequence = typeof value === "object" && value.kind === "tuple";
  const neighbours = (i: number) =>
    parts.slice(Math.max(0, i - maxNeighbours), i + maxNeighbours + 1).map((part) => part.value);
  return (
    <details class="value" open={isOpen} onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary>{children}</summary>
      {isOpen && (
        <ul>
          {parts.map(({ label, value: part }, i) => {
            const line = [
              <span key="label" class="path">
                {keepArrows(isSequence ? `${i + 1}: ` : label)}
              </span>,
              keepArrows(shortenAmong(part, neighbours(i), foldWidth)),
            ];
            return (
              <li key={i}>{printValue(part).length <= foldWidth ? line : <Folded value={part}>{line}</Folded>}</li>
            );
          })}
        </ul>
      )}
    </details>
  );
}

/** Whether a value needs no folding. A list of pairs gets three times the room, since it wraps well. */
const fits = (value: Value, room: number): boolean =>
  textOf(value).length <= (pairsOf(value) === null ? room : 3 * room);

/** Prints a value, shortened if it does not fit. */
const fitted = (value: Value, others: readonly Value[], room: number): string =>
  fits(value, room) ? textOf(value) : shortText(value, others, room);

/** The value on one line of about `width` characters, with the parts that tell it from `others`. */
export function shortText(value: Value, others: readonly Value[], width: number): string {
  const pairs = pairsOf(value);
  if (pairs !== null && pairs.length <= 3 * width) return pairs;
  return shortenAmong(inReadingOrder(value), others.map(inReadingOrder), width);
}

/** Prints a value. A small function between scalars is printed as `s1→0, s2→3`. */
function textOf(value: Value): string {
  return pairsOf(value) ?? printValue(inReadingOrder(value));
}

function pairsOf(value: Value): string | null {
  const isScalar = (part: Value): boolean => typeof part !== "object" || part.kind === "model";
  if (typeof value !== "object" || value.kind !== "function" || value.keys.length > maxPairs) return null;
  if (![...value.keys, ...value.values].every(isScalar)) return null;
  return value.keys.map((key, i) => `${printValue(key)}→${printValue(value.values[i])}`).join(", ");
}
