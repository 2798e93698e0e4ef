// NOTE(derived variables): a fingerprint is made of features, so the VIEW has to be too. Its tuples and records are
// split into components. One that is a variable has features already. Any other, such as `clock - start`, becomes a
// further variable, which each step of the circuit keeps equal to that expression.
import type { Expr, Problem, Program, Variable, VariableId } from "../../../core/ir/ir.ts";
import { mentionedVariables } from "../../../core/ir/mentioned-variables.ts";
import type { Value } from "../../../core/value/value.ts";
import { close, type Part, unfoldFully } from "../../../frontend/config/part.ts";
import { createEvaluator, EvaluationError, type Evaluator } from "../../../semantics/evaluator/index.ts";
import type { State } from "../../shared/states/expander.ts";
import type { SearchTools } from "../../shared/states/search-tools.ts";

/** Its id follows those of the spec's variables. */
export interface DerivedVariable extends Variable {
  readonly expr: Expr;
  readonly reads: readonly VariableId[];
}

/** Stands for a component that has no value. No state of the queue has one, since that error ends the search. */
const noValue: Value = "(no value)";

/** What identifies a state: the variables that are not hidden, and the derived ones. Precondition: the VIEW has no effect. */
export class View {
  /** The spec's variables that are no component of the VIEW. */
  readonly hidden: ReadonlySet<VariableId>;
  readonly derived: readonly DerivedVariable[];
  /** An evaluator of its own warns of nothing: the search may never reach the state. */
  readonly #evaluator: Evaluator;

  constructor({ program, view }: Problem) {
    const components = view === null ? [] : componentsOf(program, { expr: view.expr, frames: [] });
    const listed = new Set(components.flatMap(({ expr }) => (expr.kind === "variable" ? expr.variable : [])));
    this.hidden = new Set(view === null ? [] : program.variables.flatMap(({ id }) => (listed.has(id) ? [] : id)));
    this.derived = components
      .filter(({ expr }) => expr.kind !== "variable")
      .map(close)
      .map((expr, i) => ({
        id: (program.variables.length + i) as VariableId, // it indexes an extended state
        name: "the VIEW",
        span: expr.span,
        expr,
        reads: [...mentionedVariables(program, expr)],
      }));
    this.#evaluator = createEvaluator(program);
  }

  /** Returns the values of the spec's variables, followed by those of the derived ones. */
  extend(state: State): State {
    return this.derived.length === 0
      ? state
      : [...state, ...this.derived.map(({ expr }) => this.#valueOf(expr, state))];
  }

  #valueOf(expr: Expr, state: State): Value {
    try {
      return this.#evaluator.state(expr, state);
    } catch (error) {
      if (error instanceof EvaluationError) return noValue;
      throw error;
    }
  }
}

/** Evaluates the VIEW as the interpreter does, for its errors and warnings. */
export function evaluateView({ problem: { view }, evaluator }: SearchTools, state: State): void {
  if (view !== null) evaluator.state(view.expr, state);
}

function componentsOf(program: Program, whole: Part): readonly Part[] {
  const part = unfoldFully(program, whole);
  const { expr, frames } = part;
  if (expr.kind !== "tuple" && expr.kind !== "record") return [part];
  const items = expr.kind === "tuple" ? expr.elements : expr.fields.map(({ value }) => value);
  return items.flatMap((item) => componentsOf(program, { expr: item, frames }));
}
