import type { Span } from "../../../base/span.ts";
import type { Value } from "../../../core/value/value.ts";
import type { OperatorCall } from "../evaluation-error.ts";

/**
 * The symmetry of a search: the permutations that can reorder values. Code that is generated with it rejects every
 * construct whose result depends on that order; all other TLA+ constructs commute with the permutations.
 */
export interface Interchange {
  /** Whether some permutation changes the value. */
  moves(value: Value): boolean;
  /** Returns the values that come first under some permutation, starting with the first in the current order. */
  firsts(values: readonly Value[]): readonly Value[];
  /** Returns the values in every order that a permutation gives, starting with the current one. */
  orders(values: readonly Value[]): readonly (readonly Value[])[];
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
