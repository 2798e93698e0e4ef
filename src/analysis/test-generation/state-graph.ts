import type { ActionLabel, TraceState } from "../../core/trace/index.ts";
import { equalValues, type Value } from "../../core/value/index.ts";
import type { Path } from "../../semantics/actions/index.ts";
import type { Choices } from "../../semantics/evaluator/index.ts";
import type { Observations } from "./outcome-probes.ts";

/** A state in the explored graph. */
export interface StateNode {
  readonly values: readonly Value[];
  /** Its distance from the initial states. */
  readonly depth: number;
  /** The step by which it was discovered; null for an initial state. */
  parent: Edge | null;
  /** One incoming step (`before`) and one outgoing step (`after`) for each action, by the action's name. Only the
   *  criterion "pairs" records them. */
  readonly before: Map<string, Edge>;
  readonly after: Map<string, Edge>;
  /** How `parent`, or Init, was evaluated. `wide` has the indices of the chosen values that came from wide sets. */
  readonly observed?: Observations & { readonly choices: Choices; readonly wide: readonly number[] };
}

/** A state of a walk. Its only incoming step is `parent`, and its `depth` need not be the least. */
export type ObservedNode = Required<StateNode>;

/** A step between two states. */
export interface Edge {
  readonly from: StateNode;
  readonly action: ActionLabel;
  readonly to: StateNode;
  /** The inner action that it stands for; see `EdgeNames`. */
  readonly path?: Path;
}

/** Prepends a shortest path from an initial state to these consecutive steps. */
export function stepsTo(steps: readonly Edge[]): readonly Edge[] {
  const all = [...steps];
  for (let parent = steps[0].from.parent; parent !== null; parent = parent.from.parent) all.unshift(parent);
  return all;
}

/** Returns the states along consecutive steps. */
export const nodesOf = (steps: readonly Edge[]): readonly StateNode[] => [steps[0].from, ...steps.map(({ to }) => to)];

/** Converts consecutive steps to the states of a trace. */
export function statesOf(steps: readonly Edge[]): readonly TraceState[] {
  return nodesOf(steps).map((node, i) => {
    const witnesses = wideChoices(node);
    return { values: node.values, action: steps[i - 1]?.action ?? null, ...(witnesses.length > 0 && { witnesses }) };
  });
}

/** Returns the values that the step to a state has chosen from sets that are too wide to enumerate. */
export const wideChoices = ({ observed }: StateNode): readonly Value[] =>
  observed?.wide.map((index) => observed.choices.values[index]) ?? [];

/** Whether a label has this name, and these arguments as far as both have any. */
export function isCallOf(label: ActionLabel, name: string, args: readonly Value[]): boolean {
  return (
    label.name === name && label.arguments.slice(0, args.length).every(({ value }, i) => equalValues(value, args[i]))
  );
}

/** Returns the values of a label's arguments. */
export const argumentsOf = (label: ActionLabel | null): readonly Value[] =>
  label?.arguments.map(({ value }) => value) ?? [];

/** Returns a state without steps. */
export function newNode(values: StateNode["values"], depth: number): StateNode {
  return { values, depth, parent: null, before: new Map(), after: new Map() };
}
