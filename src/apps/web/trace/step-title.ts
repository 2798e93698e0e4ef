import { type ActionLabel, inReadingOrder, shorten } from "../../../core/trace/index.ts";
import { printValue, type Value } from "../../../core/value/index.ts";
import type { Ends } from "./messages-of.ts";

/** Characters for one argument. */
const argumentWidth = 40;

/** The action with all its arguments; a message is abbreviated to its ends: `Accept(w1, client → api)`. `isAssumed`:
 *  the trace is a counterexample to induction. */
export function stepTitle(action: ActionLabel | null, index: number, ends: Ends | null, isAssumed = false): string {
  if (action === null) return index > 0 ? "Step" : isAssumed ? "Assumed state" : "Initial state";
  if (action.arguments.length === 0) return action.name;
  return `${action.name}(${action.arguments.map(({ value }) => argumentText(value, ends)).join(", ")})`;
}

function argumentText(value: Value, ends: Ends | null): string {
  if (ends !== null && typeof value === "object" && value.kind === "record") {
    const [from, to] = [ends.sender, ends.receiver].map((name) => value.fields.indexOf(name));
    if (from >= 0 && to >= 0) return `${nameOf(value.values[from])} → ${nameOf(value.values[to])}`;
  }
  return shorten(inReadingOrder(value), argumentWidth);
}

/** A process, without the quotes of a string. */
export function nameOf(process: Value): string {
  return typeof process === "string" ? process : printValue(process);
}
