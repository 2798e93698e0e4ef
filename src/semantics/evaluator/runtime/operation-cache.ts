import { isFunction, rangeList } from "../../../core/value/apply.ts";
import { hashValue, knownHash } from "../../../core/value/hash.ts";
import { anyUnlisted } from "../../../core/value/unlisted.ts";
import type { Value } from "../../../core/value/value.ts";
import { resetBetweenCalls } from "../../../runtime/index.ts";
import type { Outcome } from "./lazy.ts";

/** The most values, at any depth, in a set that is cached by its locals. The cache holds thousands of sets. */
const maxCachedSize = 128;

/** An operation on two values (and a place), whose results are kept; negative numbers are operators of specs. */
export type CachedOperation = 1 | 2 | 3 | 4 | 5 | 6;
export const cachedOperation = {
  tuple: 1,
  set: 2,
  union: 3,
  difference: 4,
  intersect: 5,
  replace: 6,
} as const satisfies Readonly<Record<string, CachedOperation>>;

let operators = 0;
let operatorsOfCall = 0;

/** Numbers an operator of a spec. The `tag` is unique in the thread, and negative, because `replace` with its places
 *  takes positive ones. The `seed` is for `slotOf`: it does not depend on earlier calls, so neither do collisions. */
export const newOperator = (): { readonly tag: number; readonly seed: number } => ({
  tag: --operators,
  seed: --operatorsOfCall,
});

const size = 1 << 13;

// Four columns of one table: what was computed, from what, and the result. A slot holds what was put there last.
const tags = new Int32Array(size);
const lefts: unknown[] = new Array<unknown>(size).fill(undefined);
const rights: unknown[] = new Array<unknown>(size).fill(undefined);
const results: (Outcome | undefined)[] = new Array<Outcome | undefined>(size).fill(undefined);

resetBetweenCalls(() => {
  operatorsOfCall = 0;
  for (const column of [lefts, rights, results]) column.fill(undefined);
});

/** A number for a value that is cheap to tell from others: a plain one, or one whose hash is known already, as it is
 *  for the parts of a state that was found. 0 for all others, which are not looked up: a value that was just made is
 *  seldom met again as the same object. */
function keyOf(value: Value): number {
  switch (typeof value) {
    case "number":
      return (value | 0) ^ 0x5bd1e995;
    case "boolean":
      return value ? 0x3c6ef372 : 0x510e527f;
    case "string":
      return (
        Math.imul(value.length, 0x01000193) ^
        Math.imul(value.charCodeAt(0) | 0, 0x85ebca6b) ^
        (value.charCodeAt(value.length - 1) << 8) ^
        1
      );
    case "bigint":
      return 0;
    default:
      return value.kind === "model" ? hashValue(value) : knownHash(value);
  }
}

/** The slot for an operation on these operands; -1 where it is not to be kept. Like the operation caches of BDD
 *  packages (Brace, Rudell and Bryant, 1990): an action computes the same parts of a next state from the same parts of
 *  a state again and again. */
export function slotOf(tag: number, left: Value, right: Value): number {
  const a = keyOf(left);
  const b = keyOf(right);
  if (a === 0 || b === 0) return -1;
  const mixed = Math.imul(Math.imul(a ^ tag, 0x9e3779b1) ^ b, 0x85ebca6b);
  return (mixed ^ (mixed >>> 15)) & (size - 1);
}

/** What the slot holds for exactly these operands, or undefined. */
export function kept(slot: number, tag: number, left: Value, right: Value): Value | undefined {
  return recalled(slot, tag, left, right) as Value | undefined; // only operators return more
}

/** What the operator with this number has returned for exactly these arguments, or undefined. */
export function recalled(slot: number, operator: number, left: Value, right: Value): Outcome | undefined {
  return slot >= 0 && tags[slot] === operator && lefts[slot] === left && rights[slot] === right
    ? results[slot]
    : undefined;
}

/** Keeps a result; its hash is computed now, so that what is computed from it can be kept too. */
export function keep<T extends Value>(slot: number, tag: number, left: Value, right: Value, result: T): T {
  if (slot >= 0) hashValue(result);
  return remembered(slot, tag, left, right, result);
}

/** Like `keep`, unless the result may have a lazy part, whose hashing could fail, or is large. */
export function keepListed<T extends Value>(slot: number, tag: number, left: Value, right: Value, result: T): T {
  if (slot < 0 || anyUnlisted || !isSmall(result)) return result;
  return keep(slot, tag, left, right, result);
}

/** Whether the cache may keep `value` alive: it has few enough parts, counted at every depth. */
export const isSmall = (value: Value): boolean => roomAfter(value, maxCachedSize) >= 0;

/** Subtracts the number of values in `value`, at any depth, from `room`. Stops counting once that is negative. */
function roomAfter(value: Value, room: number): number {
  const parts = isFunction(value)
    ? rangeList(value)
    : typeof value === "object" && value.kind === "set"
      ? value.elements
      : [];
  let left = room - 1;
  for (let i = 0; i < parts.length && left >= 0; i++) left = roomAfter(parts[i], left);
  return left;
}

/** Keeps what an operator of a spec has returned. A set that is not listed is listed when it is gone through again. */
export function remembered<T extends Outcome>(slot: number, tag: number, left: Value, right: Value, result: T): T {
  if (slot < 0) return result;
  tags[slot] = tag;
  lefts[slot] = left;
  rights[slot] = right;
  results[slot] = result;
  return result;
}
