import type { TraceValues } from "../../answer/stepped.ts";
import { paintFor } from "../../../core/diagnostic/index.ts";
import { type ActionLabel, inReadingOrder, layoutValue, shortAction } from "../../../core/trace/index.ts";
import type { Style } from "./style.ts";

/** The columns for the action of a row. */
const actionWidth = 40;

/** Returns the action that leads to a row's state, or that takes its step; null if it is not known. */
export function actionOfRow({ trace }: TraceValues, { state, next }: TraceValues["rows"][number]): ActionLabel | null {
  return next !== null && next <= state ? (trace.back ?? null) : trace.states[next ?? state].action;
}

/** Returns a table of an expression's values along a trace: a row for each state or step, with its action. */
export function valuesText(along: TraceValues, { color, width }: Style): string {
  const paint = paintFor(color);
  const heads = along.rows.map((row) => {
    const action = actionOfRow(along, row);
    const unnamed =
      row.next === row.state ? "stuttering" : (row.next ?? row.state) === 0 && row.next === null ? "initial state" : "";
    return {
      place: row.next === null ? `${row.state + 1}` : `${row.state + 1} -> ${row.next + 1}`,
      title: action === null ? unnamed : shortAction(action, actionWidth),
    };
  });
  const placeWidth = heads.reduce((max, { place }) => Math.max(max, place.length), 0);
  const titleWidth = heads.reduce((max, { title }) => Math.max(max, title.length), 0);
  const lines = along.rows.flatMap(({ value, error }, i) => {
    const head = `${heads[i].place.padStart(placeWidth)}  ${heads[i].title.padEnd(titleWidth)}`;
    if (value === null) return [`${paint.faint(head)}  ${paint.error("no value")}: ${error?.message}`];
    const indent = " ".repeat(placeWidth + 4);
    const shown = layoutValue(inReadingOrder(value), width - indent.length);
    if (shown.length === 1 && head.length + 2 + shown[0].length <= width) return [`${paint.faint(head)}  ${shown[0]}`];
    return [paint.faint(head.trimEnd()), ...shown.map((line) => indent + line)];
  });
  return `${lines.join("\n")}\n`;
}
