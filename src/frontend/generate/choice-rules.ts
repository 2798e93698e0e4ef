import type { Argument, BoundVariable, Expr, Program } from "../../core/ir/ir.ts";

/**
 * How often a LET definition or an argument chooses.
 * - "once" and "each use" bracket TLC, which mixes both for random operators: the first allows a subset of the
 *   behaviours of any mixture, and the second a superset. A set may be evaluated where its choice is not.
 * - "inlined" follows Apalache, which inlines operators, constants and arguments, and keeps the value of a LET. A choice
 *   stays in place if evaluating its set earlier could add an error.
 */
export type Sharing = "once" | "each use" | "inlined";

/** A call of a choice operator as a variable: it ranges over `set`, and `value` mentions it. */
export interface Replacement {
  readonly set: Expr;
  readonly value: Expr;
}

/** Describes a family of choice operators to `hoistChoices`. */
export interface ChoiceRules {
  /** The name of the variables, which traces show. */
  readonly name: string;
  readonly sharing: Sharing;
  readonly isChoice: (e: Argument, program: Program) => boolean;
  /** Whether evaluating the expression may evaluate a choice, other than through its free locals. */
  readonly mayChoose: (program: Program, e: Argument) => boolean;
  /** Returns null if the call stays. The set must not be empty, since a choice never disables a step. */
  readonly replace: (call: Expr, chosen: BoundVariable, fresh: () => BoundVariable) => Replacement | null;
  /** The sets have a value in every state. */
  readonly isTotal?: true;
  /** Whether a set must stay in place, since its copies could have different values. */
  readonly isVolatile?: (program: Program, set: Argument) => boolean;
  /** Returns the union of all values of `set`, which suffices for a choice of one element; null if it is unknown. */
  readonly unionOf?: (set: Expr, fresh: () => BoundVariable) => Expr | null;
  /** Returns the set for which `left = call` means `left \in set`. */
  readonly rangeOf?: (left: Expr, call: Expr, fresh: () => BoundVariable) => Expr;
}
