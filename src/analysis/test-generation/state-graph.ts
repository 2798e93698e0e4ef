import type { ActionLabel, Trace } from "../../core/trace/index.ts";
import type { Value } from "../../core/value/index.ts";

/** A state that was found. */
export interface Found {
  readonly values: readonly Value[];
  /** Steps from an initial state, the fewest. */
  readonly depth: number;
  /** The step by which it was found; null for an initial state. */
  way: Way | null;
  /** One step of each action that leads here, and from here; by the action's name. */
  readonly before: Map<string, Way>;
  readonly after: Map<string, Way>;
}

/** A step between two states. */
export interface Way {
  readonly from: Found;
  readonly action: ActionLabel;
  readonly to: Found;
}

/** A shortest way to the first of these steps, which follow each other, and then they. */
export function stepsTo(steps: readonly Way[]): readonly Way[] {
  const all = [...steps];
  for (let way = steps[0].from.way; way !== null; way = way.from.way) all.unshift(way);
  return all;
}

/** The behaviour of steps that follow each other. */
export function behaviourOf(steps: readonly Way[], variables: readonly string[]): Trace {
  const first = { values: steps[0].from.values, action: null };
  return { variables, states: [first, ...steps.map(({ to, action }) => ({ values: to.values, action }))] };
}
