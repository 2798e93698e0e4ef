import { type ActionLabel, shortAction } from "../../../core/trace/index.ts";
import { printValue, type Value } from "../../../core/value/index.ts";
import type { Ends } from "./messages-of.ts";

/** `HandleRequestVoteRequest s1 → s2` for an action that is about a message, else the action with its arguments. */
export function stepTitle(action: ActionLabel | null, index: number, ends: Ends | null): string {
  if (action === null) return index === 0 ? "Initial state" : "Step";
  if (ends !== null)
    for (const { value } of action.arguments) {
      if (typeof value !== "object" || value.kind !== "record") continue;
      const [from, to] = [ends.sender, ends.receiver].map((name) => value.fields.indexOf(name));
      if (from >= 0 && to >= 0) return `${action.name} ${nameOf(value.values[from])} → ${nameOf(value.values[to])}`;
    }
  return shortAction(action, 60);
}

/** A process, without the quotes of a string. */
export function nameOf(process: Value): string {
  return typeof process === "string" ? process : printValue(process);
}
