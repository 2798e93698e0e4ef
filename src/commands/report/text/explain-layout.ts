// The pieces of text that the sections of an explanation share.
import type { TracePlace } from "../../../analysis/explain/index.ts";
import type { Span } from "../../../base/span.ts";
import { fileAndLine, type Paint, paintFor, type Sources } from "../../../core/diagnostic/index.ts";
import {
  inReadingOrder,
  placeText,
  readableAction,
  shortAction,
  shorten,
  type Trace,
} from "../../../core/trace/index.ts";
import type { Value } from "../../../core/value/index.ts";
import { typedAs } from "../../../core/value/notation.ts";

/** How an explanation is laid out: the same lines for a terminal and for a record. */
export interface Layout {
  readonly paint: Paint;
  /** Columns; longer values are cut. */
  readonly width: number;
  readonly sources: Sources;
}

export function layoutOf(color: boolean, width: number, sources: Sources): Layout {
  return { paint: paintFor(color), width, sources };
}

/** The margin of the lines below a step. */
export const inset = " ".repeat(7);

/** `place = value`, shortened to one line behind an inset. */
export function valueLine(place: string, value: Value, { width }: Layout): string {
  const head = `${place} = `;
  return head + shorten(inReadingOrder(typedAs(place, value)), width - inset.length - head.length);
}

export function placeName(p: TracePlace, { variables }: Trace): string {
  return placeText(variables[p.variable], p.path);
}

/** `Accept(a1, 2)`, or what the first state is. */
export function titleOf({ states, hypothesis }: Trace, index: number): string {
  const { action } = states[index];
  if (action !== null) return readableAction(action);
  return index > 0 ? "a step" : hypothesis === undefined ? "initial state" : "assumed state";
}

export function stateHead(index: number, trace: Trace, layout: Layout): string {
  const { action } = trace.states[index];
  const head = String(index + 1).padStart(4);
  if (action === null) return `${head} ${layout.paint.strong(titleOf(trace, index))}`;
  const place = placeNote(action.span, layout);
  return `${head} ${layout.paint.strong(shortAction(action, layout.width - 5))}${place}`;
}

/** `  Spec.tla:12`, where the text is at hand. */
export function placeNote(span: Span, layout: Layout): string {
  const place = fileAndLine(span, layout.sources);
  return place === "" ? "" : layout.paint.faint(`  ${place}`);
}

/** The line up to the width of the terminal. */
export function cut(line: string, layout: Layout): string {
  return line.length <= layout.width ? line : `${line.slice(0, layout.width - 3)}...`;
}
