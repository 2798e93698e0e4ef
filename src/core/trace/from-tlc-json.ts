// Reads the counterexamples that TLC writes with `-dumpTrace json`. Their format is `{ state: [[1, {x: 0}], [2, {x:
// 1}], ...], action: [[fromState, action, toState], ...] }`.
import { ownValue } from "../../base/own-value.ts";
import { printValue } from "../value/index.ts";
import type { Value } from "../value/value.ts";
import { valueToJson } from "./to-tlc.ts";

type Fields = Readonly<Record<string, unknown>>;

/**
 * A trace in TLC's JSON. Its values stay JSON, which does not tell sets from sequences or model values from strings.
 */
export interface TlcJsonTrace {
  readonly states: readonly Fields[];
  /** For a lasso, the index in `states` to which the last state returns. */
  readonly loop?: number;
}

export function isJsonObject(json: unknown): json is Fields {
  return typeof json === "object" && json !== null && !Array.isArray(json);
}

/** Reads the `counterexample` of TLC's `-dumpTrace json`; null unless it has states that are numbered from 1. */
export function fromTlcJson(counterexample: unknown): TlcJsonTrace | null {
  const { state, action } = isJsonObject(counterexample) ? counterexample : { state: null, action: null };
  if (!Array.isArray(state) || !state.every(isNumberedState)) return null;
  const sorted = state.toSorted(([a], [b]) => a - b);
  if (sorted.some(([number], i) => number !== i + 1)) return null;
  const states = sorted.map(([, fields]) => fields);
  const steps: readonly unknown[][] = Array.isArray(action) ? action.filter(Array.isArray) : [];
  // a step that leaves the last state closes a lasso
  const loopTarget = steps.find(([from]) => isNumberedState(from) && from[0] === states.length)?.[2];
  if (loopTarget === undefined) return { states };
  if (!isNumberedState(loopTarget)) return null;
  const loop = loopTarget[0] - 1;
  return loop in states ? { states, loop } : null;
}

function isNumberedState(json: unknown): json is readonly [number: number, variables: Fields] {
  return Array.isArray(json) && typeof json[0] === "number" && isJsonObject(json[1]);
}

/** Whether TLC's JSON for `value` is `json`, up to the order of set elements and keys. */
export function matchesTlcJson(value: Value, json: unknown): boolean {
  if (JSON.stringify(valueToJson(value)) === JSON.stringify(json)) return true;
  if (typeof value !== "object" || value.kind === "model") return false;
  if (value.kind === "set" || value.kind === "tuple") {
    const { elements } = value;
    if (!Array.isArray(json) || json.length !== elements.length) return false;
    if (value.kind === "tuple") return elements.every((element, i) => matchesTlcJson(element, json[i]));
    return (
      elements.every((element) => json.some((item) => matchesTlcJson(element, item))) &&
      json.every((item) => elements.some((element) => matchesTlcJson(element, item)))
    );
  }
  const keys =
    value.kind === "record" ? value.fields : value.keys.map((k) => (typeof k === "string" ? k : printValue(k)));
  return (
    isJsonObject(json) &&
    Object.keys(json).length === keys.length &&
    keys.every((key, i) => matchesTlcJson(value.values[i], ownValue(json, key)))
  );
}
