import { equalValues, printValue } from "../value/index.ts";
import { typedAs } from "../value/notation.ts";
import type { Value } from "../value/value.ts";
import { type Change, changesOf, placeText } from "./changes.ts";
import { layoutBehind, layoutList, layoutValue } from "./layout.ts";
import { inReadingOrder, distinguishingFields, withFieldsFirst } from "./reading-order.ts";
import { shorten } from "./shorten.ts";
import type { Trace } from "./trace.ts";

/** A change made by a step: its location, as in `log[s2].offset`, and its text, as in `log[s2].offset: 1 -> 3`. */
export interface PlaceChange {
  readonly place: string;
  readonly lines: readonly string[];
}

/** The widest abbreviation of an old value, in columns. */
const maxOldValueWidth = 40;

/** A removal from a collection: `elements` are the removed ones, and `all` are those that it had before. */
type Loss = Extract<Change, { readonly kind: "loses" }>;

/**
 * Describes the step to state `index`, in lines of up to `width` columns where possible. New values are printed in
 * full. Old values that need more than a line are abbreviated, unless that makes them ambiguous.
 */
export function changesAt(trace: Trace, index: number, width: number): readonly PlaceChange[] {
  const before = trace.states[index - 1].values;
  const after = trace.states[index].values;
  const changes = trace.variables.flatMap((name, v) =>
    changesOf(typedAs(name, before[v]), typedAs(name, after[v])).map((change) => ({ name, change })),
  );
  const losses = changes.flatMap(({ change }) => (change.kind === "loses" ? [change] : []));
  return changes.map(({ name, change }) => ({
    place: placeText(name, change.path),
    lines: changeLines(placeText(name, change.path.map(inReadingOrder)), change, width, losses),
  }));
}

/**
 * Describes one change; `place` is empty if the whole value changes. `losses` are the removals of the same step, so
 * that an element that only moves is not printed in full twice.
 */
export function changeLines(
  place: string,
  change: Change,
  width: number,
  losses: readonly Loss[] = [],
): readonly string[] {
  const prefix = place === "" ? "" : `${place}: `;
  const inFull = (head: string, value: Value): readonly string[] =>
    layoutBehind(head, (room) => layoutValue(inReadingOrder(value), room), width);
  switch (change.kind) {
    case "becomes": {
      const before = inReadingOrder(change.before);
      const flat = `${prefix}${printValue(before)} -> `;
      const fits = flat.length + printValue(change.after).length <= width;
      return inFull(
        fits ? flat : `${prefix}${shorten(before, Math.min(maxOldValueWidth, width / 3))} -> `,
        change.after,
      );
    }
    case "new":
      return inFull(`${prefix}new: `, change.value);
    case "gone":
      return [`${prefix}gone`];
    case "gains":
      return elementLines(`${prefix}gains `, change.elements, losses, width);
    case "loses": {
      const { elements, all } = change;
      const lines = elementLines(`${prefix}loses `, elements, [change], width);
      return lines.length > 1 && elements.length === all.length ? [`${prefix}loses all ${all.length} elements`] : lines;
    }
    case "drops": {
      const { length } = change.elements;
      return elementLines(`${prefix}loses the first${length === 1 ? "" : ` ${length}`}: `, change.elements, [], width);
    }
  }
}

/**
 * Prints elements on one line if they fit. Otherwise each element that the step removes somewhere is abbreviated on a
 * line of its own, provided that this still distinguishes it from its siblings. The others are printed in full.
 */
function elementLines(
  head: string,
  elements: readonly Value[],
  losses: readonly Loss[],
  width: number,
): readonly string[] {
  const list = (values: readonly Value[]): readonly string[] =>
    values.length === 0 ? [] : layoutBehind(head, (room) => layoutList(values.map(inReadingOrder), room), width);
  const inFull = list(elements);
  if (inFull.length === 1) return inFull;
  const abbreviated = new Map<Value, string>();
  for (const { elements: lost, all: siblings } of losses) {
    const distinguishing = distinguishingFields(siblings);
    const texts = siblings.map((value) => shorten(withFieldsFirst(value, distinguishing), width - head.length));
    for (const value of elements) {
      const text = texts[siblings.findIndex((sibling) => equalValues(sibling, value))];
      const isLost = lost.some((element) => equalValues(element, value));
      const isUnambiguous = texts.indexOf(text) === texts.lastIndexOf(text);
      if (isLost && isUnambiguous) abbreviated.set(value, text);
    }
  }
  return [
    ...list(elements.filter((value) => !abbreviated.has(value))),
    ...[...abbreviated.values()].map((text) => head + text),
  ];
}
