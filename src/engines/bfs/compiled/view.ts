// NOTE(derived variables): a fingerprint is made of features, so the VIEW has to be too. Its tuples and records are
// split into components. One that is a variable has features already. Any other, such as `clock - start`, becomes a
// further variable, which each step of the circuit keeps equal to that expression.
import type { Expr, Variable, VariableId } from "../../../core/ir/ir.ts";
import { mentionedVariables } from "../../../core/ir/mentioned-variables.ts";
import type { WidePosition } from "../../../core/trace/hint-path.ts";
import type { Value } from "../../../core/value/value.ts";
import { close } from "../../../frontend/config/part.ts";
import { createEvaluator, EvaluationError, type Evaluator, isAbandoned } from "../../../semantics/evaluator/index.ts";
import { componentsOf } from "../../shared/states/complete-view.ts";
import type { State } from "../../shared/states/expander.ts";
import type { SearchTools } from "../../shared/states/search-tools.ts";
import { Digits } from "./digits.ts";
import { NoCircuit } from "./failures.ts";

/** Its id follows those of the spec's variables. */
export interface DerivedVariable extends Variable {
  readonly expr: Expr;
  readonly reads: readonly VariableId[];
}

/** Stands for a component that has no value. `extendKept` keeps such a state out of the queue. */
const noValue: Value = "(no value)";

/**
 * What identifies a state: the variables that are not hidden, and the derived ones. An *extended* state has the values of
 * the spec's variables, followed by those of the derived ones, and has NOTE(digits).
 * Precondition: the VIEW has no effect.
 */
export class View {
  /** The spec's variables that are not components of the VIEW. */
  readonly hidden: ReadonlySet<VariableId>;
  readonly derived: readonly DerivedVariable[];
  readonly widePositions: readonly WidePosition[];
  readonly digits: Digits;
  readonly #tools: SearchTools;
  /** An evaluator of its own warns of nothing: the search may never reach the state. */
  readonly #quiet: Evaluator;

  constructor(tools: SearchTools, widePositions: readonly WidePosition[]) {
    const { program, view } = tools.problem;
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
    this.widePositions = widePositions;
    this.digits = new Digits([...program.variables, ...this.derived], widePositions);
    this.#tools = tools;
    this.#quiet = createEvaluator(program);
  }

  /** Returns the state of the spec that an extended one stands for. */
  restrict(extended: State): State {
    return this.digits.decode(this.derived.length === 0 ? extended : extended.slice(0, -this.derived.length));
  }

  extend(state: State): State {
    return this.#extend(state, () => noValue);
  }

  /** Evaluates the whole VIEW as the interpreter does, for its errors and warnings. */
  evaluate(state: State): void {
    const { problem, evaluator } = this.#tools;
    if (problem.view !== null && this.derived.length > 0) evaluator.state(problem.view.expr, state);
  }

  /** Evaluates and extends a state that is within the constraints. By NOTE(applied), a component may fail although the
   *  whole VIEW does not; that throws `NoCircuit`. */
  extendKept(state: State): State {
    this.evaluate(state);
    return this.#extend(state, (error) => {
      throw isAbandoned(error.diagnostic) ? error : new NoCircuit("a part of the VIEW has no value on its own");
    });
  }

  #extend(state: State, instead: (error: EvaluationError) => Value): State {
    if (this.derived.length === 0) return this.digits.encode(state);
    const values = this.derived.map(({ expr }) => {
      try {
        return this.#quiet.state(expr, state);
      } catch (error) {
        if (error instanceof EvaluationError) return instead(error);
        throw error;
      }
    });
    return this.digits.encode([...state, ...values]);
  }
}
