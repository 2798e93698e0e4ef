import type { Context } from "../../../encodings/tla/context.ts";
import type { Expr } from "../../core/ir/ir.ts";
import type { Value } from "../../core/value/index.ts";
import type { Levelled } from "../../semantics/evaluator/index.ts";
import type { Term } from "../../solver/term/term-table.ts";

/** The values of the variables, by `VariableId`. */
export type State = readonly Value[];

/** An operation that extends or restricts a path. */
export type Move =
  /** A step of a closed action. On a path without a state, `action` is an initial predicate. */
  | { readonly kind: "step"; readonly action: Expr }
  /** Appends one of these states, at least one, whatever the last state is. */
  | { readonly kind: "jump"; readonly states: readonly State[] }
  | { readonly kind: "assume"; readonly condition: Condition };

/** The last state, or the last step. Unprimed variables of a step are those of the state before the last. */
export type Scope = "state" | "step";

/** A restriction of the end of a path, for both evaluators. Precondition: `encode` is true wherever `holds` is. If it is
 *  true elsewhere too, the path may be unknown. */
export interface Condition {
  readonly scope: Scope;
  readonly encode: (cx: Context) => Term;
  /** `next` is null in the scope "state". `level` is `TLCGet("level")` in `state`. */
  readonly holds: (levelled: Levelled, state: State, next: State | null, level: number) => boolean;
  /** The expression that it evaluates, if any. */
  readonly expr?: Expr;
  /** The values that it implies for unprimed variables. */
  readonly values?: ReadonlyMap<number, Value>;
}
