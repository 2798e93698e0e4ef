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
  const last: Value[] = [];
  const action = (label: ActionLabel | null): PackedAction | null =>
    label && { ...label, arguments: label.arguments.map(({ name, value }) => ({ name, value: packer.value(value) })) };
  const packed = states.map((state) => ({
    action: action(state.action),
    changed: state.values.flatMap((value, v): PackedState["changed"] => {
      if (v in last && equalValues(last[v], value)) return [];
      const node = packer.value(value, last[v]);
      last[v] = value;
      return [[v, node]];
    }),
  }));
  const end = { ...(loop === undefined ? {} : { loop }), ...(back === undefined ? {} : { back: action(back) }) };
  return { variables, states: packed, nodes: packer.nodes, ...end, ...(hypothesis && { hypothesis }) };
}

/**
 * A list is stored as an edit only if it shares this many elements with the previous one; otherwise nothing is saved.
 */
const minShared = 4;

interface PackedList {
  readonly node: number;
  readonly items: readonly number[];
}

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
    const sameKeys = old !== undefined && "values" in old && old.values.length === value.values.length;
    return this.#node(["function", keys, this.#list(value.values, sameKeys ? old.values : undefined, true)]);
  }

  /** Returns the node of a list. `isAligned`: each element is likely to resemble the one at its index in `before`. */
  #list(values: readonly Value[], before: readonly Value[] | undefined, isAligned: boolean): number {
    const known = this.#lists.get(values);
    if (known !== undefined) return known.node;
    const items = values.map((value, i) => this.value(value, isAligned ? before?.[i] : undefined));
    const old = before && this.#lists.get(before);
    const node = this.#node((old && difference(old, items)) ?? ["list", ...items]);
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
function difference({ node, items: old }: PackedList, items: readonly number[]): PackedNode | null {
  const maxShared = Math.min(old.length, items.length);
  let start = 0;
  while (start < maxShared && items[start] === old[start]) start++;
  let end = 0;
  while (end < maxShared - start && items[items.length - 1 - end] === old[old.length - 1 - end]) end++;
  if (start + end < minShared) return null;
  return ["edit", node, start, old.length - start - end, ...items.slice(start, items.length - end)];
}

type Composite = Exclude<Value, boolean | number | bigint | string>;

function elementsOf(value: Composite | undefined): readonly Value[] | undefined {
  return value !== undefined && "elements" in value ? value.elements : undefined;
}

function keysOf(value: Composite | undefined): readonly Value[] | undefined {
  return value?.kind === "function" ? value.keys : value?.kind === "record" ? value.fields : undefined;
}
