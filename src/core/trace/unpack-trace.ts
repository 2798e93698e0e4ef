import { InternalError } from "../../base/invariant.ts";
import { makeFunction, makeSet, makeTuple, modelValue } from "../value/index.ts";
import type { Value } from "../value/value.ts";
import type { PackedAction, PackedNode, PackedTrace } from "./pack-trace.ts";
import type { ActionLabel, Trace } from "./trace.ts";

/** Inverts `packTrace`. States share the objects of unchanged values. */
export function unpackTrace({ variables, nodes, states, loop, back, hypothesis }: PackedTrace): Trace {
  const unpacked: (Value | readonly Value[])[] = [];
  const valueAt = (node: number): Value => {
    const value = unpacked[node];
    if (isList(value)) throw new InternalError("a list is not a value");
    return value;
  };
  const listAt = (node: number): readonly Value[] => {
    const list = unpacked[node];
    if (!isList(list)) throw new InternalError("a set, tuple or function has a list");
    return list;
  };
  for (const node of nodes) unpacked.push(unpackNode(node, valueAt, listAt));
  const action = (packed: PackedAction | null): ActionLabel | null =>
    packed && { ...packed, arguments: packed.arguments.map(({ name, value }) => ({ name, value: valueAt(value) })) };
  const values: Value[] = []; // the current state, to which each packed state applies its changes
  return {
    variables,
    states: states.map(({ action: label, changed }) => {
      for (const [variable, node] of changed) values[variable] = valueAt(node);
      return { values: [...values], action: action(label) };
    }),
    ...(loop === undefined ? {} : { loop }),
    ...(back === undefined ? {} : { back: action(back) }),
    ...(hypothesis && { hypothesis }),
  };
}

/** Builds the value or list of one node. A node refers only to earlier ones, which `valueAt` and `listAt` look up. */
function unpackNode(
  node: PackedNode,
  valueAt: (node: number) => Value,
  listAt: (node: number) => readonly Value[],
): Value | readonly Value[] {
  if (typeof node !== "object") return node;
  switch (node[0]) {
    case "integer":
      return BigInt(node[1]);
    case "model":
      return modelValue(node[1]);
    case "set":
      return makeSet(listAt(node[1]));
    case "tuple":
      return makeTuple(listAt(node[1]));
    case "function": {
      const values = listAt(node[2]);
      return makeFunction(listAt(node[1]).map((key, i) => [key, values[i]]));
    }
    case "list":
      return node.slice(1).map((item) => valueAt(Number(item)));
    case "edit": {
      const [, list, start, removed, ...items] = node;
      const old = listAt(list);
      return [...old.slice(0, start), ...items.map(valueAt), ...old.slice(start + removed)];
    }
  }
}

function isList(value: Value | readonly Value[]): value is readonly Value[] {
  return Array.isArray(value);
}
