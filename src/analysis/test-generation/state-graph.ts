import type { ActionLabel, Trace } from "../../core/trace/index.ts";
import type { Value } from "../../core/value/index.ts";

/** A state in the explored graph. */
export interface StateNode {
  readonly values: readonly Value[];
  /** Its distance from the initial states. */
  readonly depth: number;
  /** The step by which it was discovered; null for an initial state. */
  parent: Edge | null;
  /** One incoming step (`before`) and one outgoing step (`after`) for each action, by the action's name. */
  readonly before: Map<string, Edge>;
  readonly after: Map<string, Edge>;
}

/** A step between two states. */
export interface Edge {
  readonly from: StateNode;
  readonly action: ActionLabel;
  readonly to: StateNode;
}

/** Prepends a shortest path from an initial state to these consecutive steps. */
export function stepsTo(steps: readonly Edge[]): readonly Edge[] {
  const all = [...steps];
  for (let parent = steps[0].from.parent; parent !== null; parent = parent.from.parent) all.unshift(parent);
  return all;
}

/** Converts consecutive steps to a trace. */
export function behaviourOf(steps: readonly Edge[], variables: readonly string[]): Trace {
  const first = { values: steps[0].from.values, action: null };
  return { variables, states: [first, ...steps.map(({ to, action }) => ({ values: to.values, action }))] };
}

/** Returns a state without steps. */
export function newNode(values: StateNode["values"], depth: number): StateNode {
  return { values, depth, parent: null, before: new Map(), after: new Map() };
}
