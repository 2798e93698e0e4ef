// NOTE(hidden-errors): `\E p \in P : 1 \div f[p] = 1` may be TRUE in a state, and an error in its image under a
// permutation of P. With `Interchange.findsHiddenErrors`, an evaluation succeeds only if it does so in all images:
// - quantifiers, ENABLED and membership tests continue after the element that decides them, though a quantifier may
//   skip an element that follows some deciding one in every order, since no image evaluates it;
// - comparisons follow NOTE(every-order);
// - CHOOSE and folds follow NOTE(orders);
// - a function that hides an error by NOTE(demand) is rejected, since its first use in an image may not apply it;
// - a \A that assigns variables, and an infinite set or lazy function inside a value, are rejected.
// The converse does not hold, so such an evaluator throws `Asymmetry` in place of every error.
import { noSpan } from "../../../base/span.ts";
import { everyOrder, mayMismatchAmong } from "../../../core/value/every-order.ts";
import type { SetValue, Value } from "../../../core/value/value.ts";
import { Asymmetry } from "./asymmetry.ts";
import type { LazySet } from "./lazy.ts";

/** Rejects a construct whose errors in other orders are not known, if those must be found. */
export function rejectInEveryOrder(construct: string): void {
  if (everyOrder.isOn) throw new Asymmetry(construct, noSpan);
}

const none: readonly Value[] = [];

/** Must precede an operation that compares some pairs of these values, and the lookup of its cached result. */
export function requireComparable(values: readonly Value[], others = none): void {
  if (everyOrder.isOn && mayMismatchAmong(values, others)) rejectInEveryOrder("a comparison of mixed kinds");
}

/** Whether an ascending list has only integers, strings and Booleans, which lie between all other kinds. */
export const areScalars = (list: readonly Value[]): boolean =>
  list.length === 0 || (typeof list[0] !== "object" && typeof list[list.length - 1] !== "object");

/** True only if no permutation changes the order of the elements. */
export const hasFixedOrder = (set: SetValue | LazySet): boolean => set.kind === "set" && areScalars(set.elements);
