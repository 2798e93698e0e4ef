import { domainList, hashValue, isElement, isFunction, rangeList, type Value } from "../../../core/value/index.ts";
import { spend, ticks } from "../../../runtime/index.ts";
import { isSet, lookUp } from "../logic/evaluate.ts";
import { mix } from "../logic/node.ts";
import type { State } from "./sample.ts";

/** A part of a state: an element of a set, or a value that is not taken apart. */
export interface Cell {
  /** The hash of its variable and of the fields that lead to it. */
  readonly field: number;
  /** The other keys that lead to it, such as a node. */
  readonly keys: readonly Value[];
  readonly value: Value;
}

/** Functions are taken apart down to this depth. */
const maxDepth = 3;

/** Returns the cells of a state that `before` lacks; all cells if that is null. A set that shrinks counts as one. */
export function newCells(state: State, before: State | null): readonly Cell[] {
  const cells: Cell[] = [];
  const visit = (value: Value, old: Value | undefined, field: number, keys: readonly Value[], depth: number): void => {
    if (value === old) return;
    spend(ticks.element);
    if (isSet(value)) {
      const added = isSet(old) ? value.elements.filter((element) => !isElement(element, old)) : value.elements;
      for (const element of added) cells.push({ field, keys, value: element });
      if (added.length === 0) cells.push({ field, keys, value: false });
    } else if (isFunction(value) && depth < maxDepth && !(value.kind === "tuple" && depth > 0)) {
      const values = rangeList(value);
      for (const [i, key] of domainList(value).entries()) {
        const isField = value.kind === "record" && depth > 0;
        const inner = isField ? mix(field, hashValue(key)) : field;
        visit(values[i], lookUp(old, key), inner, isField ? keys : [...keys, key], depth + 1);
      }
    } else cells.push({ field, keys, value });
  };
  for (const [i, value] of state.values.entries())
    if (state.hashes[i] !== before?.hashes[i]) visit(value, before?.values[i], mix(i, 1), [], 0);
  return cells;
}

export const hashOfCell = ({ field, keys, value }: Cell): number =>
  mix(
    keys.reduce<number>((hash, key) => mix(hash, hashValue(key)), field),
    hashValue(value),
  );
