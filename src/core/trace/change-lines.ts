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

type Loss = Extract<Change, { readonly kind: "loses" }>;

/**
 * Describes the step to state `index`, in lines of up to `width` columns where possible. New values are printed in
 * full. Old values that need more than a line are abbreviated, unless that makes them ambiguous.
 */
export function changesAt(trace: Trace, index: number, width: number): readonly PlaceChange[] {
  const [before, after] = [trace.states[index - 1].values, trace.states[index].values];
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
  const at = place === "" ? "" : `${place}: `;
  const inFull = (head: string, value: Value): readonly string[] =>
    layoutBehind(head, (room) => layoutValue(inReadingOrder(value), room), width);
  switch (change.kind) {
    case "becomes": {
      const before = inReadingOrder(change.before);
      const flat = `${at}${printValue(before)} -> `;
      const fits = flat.length + printValue(change.after).length <= width;
      return inFull(fits ? flat : `${at}${shorten(before, Math.min(40, width / 3))} -> `, change.after);
    }
    case "new":
      return inFull(`${at}new: `, change.value);
    case "gone":
      return [`${at}gone`];
    case "gains":
      return elementLines(`${at}gains `, change.elements, losses, width);
    case "loses": {
      const { elements, all } = change;
      const lines = elementLines(`${at}loses `, elements, [change], width);
      return lines.length > 1 && elements.length === all.length ? [`${at}loses all ${all.length} elements`] : lines;
    }
    case "drops": {
      const { length } = change.elements;
      return elementLines(`${at}loses the first${length === 1 ? "" : ` ${length}`}: `, change.elements, [], width);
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
  const all = list(elements);
  if (all.length === 1) return all;
  const abbreviated = new Map<Value, string>();
  for (const { elements: lost, all: siblings } of losses) {
    const distinguishing = distinguishingFields(siblings);
    const texts = siblings.map((value) => shorten(withFieldsFirst(value, distinguishing), width - head.length));
    for (const value of elements) {
      const text = texts[siblings.findIndex((s) => equalValues(s, value))];
      if (lost.some((l) => equalValues(l, value)) && texts.indexOf(text) === texts.lastIndexOf(text))
        abbreviated.set(value, text);
    }
  }
  return [
    ...list(elements.filter((value) => !abbreviated.has(value))),
    ...[...abbreviated.values()].map((text) => head + text),
  ];
}
