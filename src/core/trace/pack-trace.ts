import type { Span } from "../../base/span.ts";
import { equalValues, shownRecord } from "../value/index.ts";
import type { Value } from "../value/value.ts";
import type { ActionLabel, Hypothesis, Trace } from "./trace.ts";

/**
 * A trace as JSON, with equal parts stored once. `nodes` holds values and lists of values, which refer to earlier nodes
 * by index. Each state lists only the variables that differ from the previous state, with their nodes.
 */
export interface PackedTrace {
  readonly variables: readonly string[];
  readonly nodes: readonly PackedNode[];
  readonly states: readonly PackedState[];
  // The remaining fields are those of `Trace`.
  readonly loop?: number;
  readonly back?: PackedAction | null;
  readonly hypothesis?: Hypothesis;
}

interface PackedState {
  readonly action: PackedAction | null;
  readonly changed: readonly (readonly [variable: number, node: number])[];
}

export interface PackedAction {
  readonly name: string;
  readonly span: Span;
  readonly arguments: readonly { readonly name: string; readonly value: number }[];
}

/** A scalar, or a tagged array whose numbers are node indices. A record is stored as a function over strings. */
export type PackedNode =
  | boolean
  | number
  | string
  | readonly ["integer" | "model", string]
  | readonly ["set" | "tuple", elements: number]
  | readonly ["function", keys: number, values: number]
  | readonly ["list", ...nodes: number[]]
  /** An earlier list with `removed` elements from `start` on replaced by others. */
  | readonly ["edit", list: number, start: number, removed: number, ...nodes: number[]];

/** Packs a trace. The cost is the size of the first state plus that of the variables that change later. */
export function packTrace({ variables, states, loop, back, hypothesis }: Trace): PackedTrace {
  const packer = new Packer();
  const previous: Value[] = []; // the latest value of each variable
  const packAction = (label: ActionLabel | null): PackedAction | null =>
    label && { ...label, arguments: label.arguments.map(({ name, value }) => ({ name, value: packer.value(value) })) };
  const packedStates = states.map((state) => ({
    action: packAction(state.action),
    changed: state.values.flatMap((value, variable): PackedState["changed"] => {
      if (variable in previous && equalValues(previous[variable], value)) return [];
      const node = packer.value(value, previous[variable]);
      previous[variable] = value;
      return [[variable, node]];
    }),
  }));
  return {
    variables,
    states: packedStates,
    nodes: packer.nodes,
    ...(loop === undefined ? {} : { loop }),
    ...(back === undefined ? {} : { back: packAction(back) }),
    ...(hypothesis && { hypothesis }),
  };
}

/** An edit saves space only if the list shares at least this many elements with the previous one. */
const minShared = 4;

interface PackedList {
  readonly node: number;
  readonly items: readonly number[];
}

/** Builds the table of nodes. Nodes are hash-consed: equal nodes get the same index. */
class Packer {
  readonly nodes: PackedNode[] = [];
  readonly #nodeIndex = new Map<string, number>();
  readonly #lists = new Map<readonly Value[], PackedList>();

  /**
   * Returns the node of a value. `before` is the packed previous value at the same location, which is often similar.
   */
  value(given: Value, before?: Value): number {
    // hide the values of environment variables: see `shownRecord`
    const value = typeof given === "object" && given.kind === "record" ? shownRecord(given) : given;
    if (typeof value === "bigint") return this.#node(["integer", String(value)]);
    if (typeof value !== "object") return this.#node(value);
    if (value.kind === "model") return this.#node(["model", value.name]);
    const old = typeof before === "object" && before.kind === value.kind ? before : undefined;
    if (value.kind === "set") return this.#node(["set", this.#list(value.elements, elementsOf(old), false)]);
    if (value.kind === "tuple") return this.#node(["tuple", this.#list(value.elements, elementsOf(old), true)]);
    const keys = this.#list(keysOf(value) ?? [], keysOf(old), false);
    const hasSameSize = old !== undefined && "values" in old && old.values.length === value.values.length;
    return this.#node(["function", keys, this.#list(value.values, hasSameSize ? old.values : undefined, true)]);
  }

  /** Returns the node of a list. `isAligned`: each element is likely to resemble the one at its index in `before`. */
  #list(values: readonly Value[], before: readonly Value[] | undefined, isAligned: boolean): number {
    const known = this.#lists.get(values);
    if (known !== undefined) return known.node;
    const items = values.map((value, i) => this.value(value, isAligned ? before?.[i] : undefined));
    const old = before && this.#lists.get(before);
    const node = this.#node((old && asEdit(old, items)) ?? ["list", ...items]);
    this.#lists.set(values, { node, items });
    return node;
  }

  #node(node: PackedNode): number {
    const key = JSON.stringify(node);
    const index = this.#nodeIndex.get(key) ?? this.nodes.push(node) - 1;
    this.#nodeIndex.set(key, index);
    return index;
  }
}

/** Returns `items` as an edit of an earlier list, or null if they share too little. */
function asEdit({ node, items: old }: PackedList, items: readonly number[]): PackedNode | null {
  const maxShared = Math.min(old.length, items.length);
  let prefix = 0;
  while (prefix < maxShared && items[prefix] === old[prefix]) prefix++;
  let suffix = 0;
  while (suffix < maxShared - prefix && items[items.length - 1 - suffix] === old[old.length - 1 - suffix]) suffix++;
  if (prefix + suffix < minShared) return null;
  return ["edit", node, prefix, old.length - prefix - suffix, ...items.slice(prefix, items.length - suffix)];
}

type Composite = Exclude<Value, boolean | number | bigint | string>;

function elementsOf(value: Composite | undefined): readonly Value[] | undefined {
  return value !== undefined && "elements" in value ? value.elements : undefined;
}

function keysOf(value: Composite | undefined): readonly Value[] | undefined {
  if (value?.kind === "function") return value.keys;
  return value?.kind === "record" ? value.fields : undefined;
}
