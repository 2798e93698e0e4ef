// The types by which the evaluator detects that an expression breaks SYMMETRY. Each permutation of the symmetric values
// defines an order of all values; the "real order" is that of the identity. See NOTE(orders) in order-comparison.ts.
import type { Span } from "../../../base/span.ts";
import type { Value } from "../../../core/value/value.ts";
import type { OperatorCall } from "../evaluation-error.ts";

/** The results of an operation in the orders of all permutations; see NOTE(orders). */
export interface Variants<T> {
  /** The distinct results, starting with that of the real order. */
  readonly all: readonly T[];
  /** For each permutation, starting with the identity, the index of its result. */
  readonly indexes: ArrayLike<number>;
}

/** The model values that one state does not tell apart; see NOTE(twins). */
export interface Twins {
  /** Whether all these values are twins of each other. */
  include(values: readonly Value[]): boolean;
  /** Returns the indices of the permutations that keep all twins in the real order, from 0 on; null without twins. */
  orders(): readonly number[] | null;
}

/** The real order of values, which is the same in all calls on one `Interchange`. */
export type Comparison = (a: Value, b: Value) => number;

/** The symmetry group of a search, whose permutations can reorder values. Code that is generated with it monitors every
 *  construct whose result depends on the order; all other TLA+ constructs commute with the permutations. */
export interface Interchange {
  /** The number of permutations in whose orders an evaluation may be repeated. Null: any dependence on the order is
   *  rejected. */
  readonly comparedOrders: number | null;
  /** Whether an evaluation must fail if it might in any order; see NOTE(hidden-errors). */
  readonly findsHiddenErrors?: boolean;
  /** Present if NOTE(twins) applies. The state must not change while the result is in use. */
  readonly twinsIn?: ((state: readonly Value[]) => Twins) | undefined;
  /** Whether some permutation changes the value or a part of it. */
  moves(value: Value): boolean;
  /** Whether some permutation changes the value as a whole. None changes the set of all permuted values. */
  changes(value: Value): boolean;
  /** False only if, in every order, one of `earlier` precedes the value. They all do in the real order. */
  mayPrecede(value: Value, earlier: readonly Value[]): boolean;
  /** Returns, for each order, the position of the value that comes first. `values` is in the real order. */
  firsts(values: readonly Value[], compare: Comparison): Variants<number>;
  /** Returns, for each order, the positions of the values when they are sorted. `values` is in the real order. */
  orders(values: readonly Value[], compare: Comparison): Variants<readonly number[]>;
}

/** Thrown when an expression breaks symmetry. `construct` names the culprit, as in "the CHOOSE". */
export class Asymmetry extends Error {
  readonly construct: string;
  readonly span: Span;
  /** The call stack, innermost first, if the generated code tracks it. */
  readonly frames: OperatorCall[] = [];
  constructor(construct: string, span: Span) {
    super(`${construct} breaks symmetry`);
    this.construct = construct;
    this.span = span;
  }
}

/** Attributes an asymmetry inside a library operator to the user's call of that operator. */
export function asCalled(asymmetry: Asymmetry): Asymmetry {
  const isBuiltIn = ({ file }: Span): boolean => file.startsWith("<");
  const call = isBuiltIn(asymmetry.span) ? asymmetry.frames.find(({ span }) => !isBuiltIn(span)) : undefined;
  return call === undefined ? asymmetry : new Asymmetry(call.name, call.span);
}
