import { close, type Frame, type Part, unfold } from "../../../frontend/config/part.ts";
import type { Evaluator } from "../../../semantics/evaluator/index.ts";
import { freeLocals } from "../../../core/ir/free-locals.ts";
import type { Binding, Expr, Program } from "../../../core/ir/ir.ts";
import { levelOf } from "../../../frontend/lower/levels.ts";

/** A universally quantified formula, split into its bindings and its body. */
export interface Quantified {
  /** Their sets are constant and non-empty, and do not depend on each other. */
  readonly bindings: readonly Binding[];
  readonly expr: Expr;
}

/**
 * Splits a temporal formula into conjuncts, looking through definitions, LET and `\A`. Their conjunction is equivalent
 * to the formula. Each conjunct keeps only the bindings that it uses. That is sound only for non-empty sets, so `\A`
 * over an empty set, which is TRUE, yields no conjunct. Throws `EvaluationError` if a set cannot be evaluated.
 */
export function conjunctsOf(program: Program, formula: Expr, evaluator: Evaluator): readonly Quantified[] {
  const found: Quantified[] = [];
  const split = (part: Part, bindings: readonly Binding[]): void => {
    const { expr, frames } = part;
    const inner = (next: Expr): Part => ({ expr: next, frames });
    // `frames` holds the definitions and arguments around `expr`, and `close` makes it independent of them
    const isTemporal = levelOf(program, close(part)) === 3;
    if (isTemporal) {
      if (expr.kind === "and") return expr.items.forEach((item) => split(inner(item), bindings));
      if (expr.kind === "forall") {
        const closedBindings = expr.bindings.map((b) => ({ ...b, set: close({ expr: b.set, frames }) }));
        // an operator that is applied inside its own argument binds the same variable twice
        const isNew = (b: Binding): boolean => bindings.every((outer) => outer.variable.id !== b.variable.id);
        if (closedBindings.every((b) => isConstantBinding(program, b) && isNew(b))) {
          if (closedBindings.some((b) => isEmpty(evaluator, b.set))) return;
          return split(inner(expr.body), [...bindings, ...closedBindings]);
        }
      }
      const next = unfold(program, part);
      if (next !== null) return split(next, bindings);
    }
    const closed = close(part);
    const free = freeLocals(closed);
    found.push({ bindings: bindings.filter((b) => free.has(b.variable.id)), expr: closed });
  };
  const noFrames: readonly Frame[] = [];
  split({ expr: formula, frames: noFrames }, []);
  return found;
}

function isEmpty(evaluator: Evaluator, set: Expr): boolean {
  const { span } = set;
  const empty: Expr = { kind: "set", elements: [], span };
  return evaluator.constant({ kind: "builtin", operator: "=", arguments: [set, empty], span }) === true;
}

const isConstantBinding = (program: Program, { variable, set }: Binding): boolean =>
  variable.tuple === null && freeLocals(set).size === 0 && levelOf(program, set) === 0;
