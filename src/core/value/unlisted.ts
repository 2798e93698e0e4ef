import { resetBetweenCalls } from "../../runtime/index.ts";
import { setForModel } from "./model-value-table.ts";
import type { Value } from "./value.ts";

/** A set or function that is not listed, as a part of other values while an expression is evaluated: because it is
 *  infinite, or because a value of the function is an error that nobody has met yet. No state holds one. What asks for
 *  the elements or arguments of an infinite one throws: as TLC does, which cannot list it either. */
export abstract class Unlisted {
  /** As the user would write it. */
  abstract text(): string;
  /** The value with all that is in it, which throws the first error that is met; itself if it is infinite. */
  abstract listed(): Value;
  /** Of an infinite one: negative, zero or positive; throws where TLC has no answer. */
  abstract compare(other: Value): number;
  abstract equals(other: Value): boolean;
}

/** Has a model of the running calls made one? Until then nothing looks for them. */
export let anyUnlisted = false;
/** Has it made one that is not even comparable with itself? Then two values are not equal because they are one
 *  object. */
export let anyIncomparable = false;

resetBetweenCalls(() => {
  anyUnlisted = false;
  anyIncomparable = false;
});

/** To be called wherever one is made. */
export function noteUnlisted(comparable: boolean): void {
  setForModel(comparable ? "unlisted" : "incomparable", () => {
    anyUnlisted = true;
    anyIncomparable ||= !comparable;
  });
}

/** The value itself, listed if that is possible. */
export function listed(value: Value): Value {
  return value instanceof Unlisted ? value.listed() : value;
}

/** The answer of `compare` for two values as they are listed, that of `infinite` where one of them cannot be. */
export function whenListed<T>(
  a: Value,
  b: Value,
  compare: (a: Value, b: Value) => T,
  infinite: (a: Value, b: Value) => T,
): T {
  const [x, y] = [listed(a), listed(b)];
  return isUnlisted(x, y) ? infinite(x, y) : compare(x, y);
}

/** Negative, zero or positive, for two values one of which is infinite. */
export function compareUnlisted(a: Value, b: Value): number {
  return a instanceof Unlisted ? a.compare(b) : b instanceof Unlisted ? -b.compare(a) : 0;
}

/** Equality of two values one of which is infinite. */
export function equalUnlisted(a: Value, b: Value): boolean {
  return a instanceof Unlisted ? a.equals(b) : b instanceof Unlisted && b.equals(a);
}

/** Whether one of the two is unlisted. */
export function isUnlisted(a: Value, b: Value): boolean {
  return a instanceof Unlisted || b instanceof Unlisted;
}

/** Equal because they are one and the same. */
export function isSame(a: Value, b: Value): boolean {
  return a === b && (!anyIncomparable || typeof a !== "object");
}
