import type { Expr } from "../../core/ir/ir.ts";
import { type Term, not } from "../../solver/term/term-table.ts";
import { type ActionContext, at, explore, joins, named } from "./action.ts";
import { bindVariable } from "./bindings.ts";
import { inOrder } from "./choose.ts";
import { areOrdered } from "./combinations.ts";
import { type Context, type Failure, mayFail } from "./context.ts";
import { evaluate } from "./evaluate.ts";
import { elementsOf } from "./expand.ts";
import { doubt, refuseOrder, reorders } from "./first-choice.ts";
import { type Outcome, joinOutcomes } from "./outcome.ts";
import { assume } from "./path.ts";
import type { Guarded, Sym } from "./sym.ts";

/** TLC visits the first element of a \A, and then the others in reverse order. */
const inTlcOrder = <T>(cells: readonly T[]): readonly T[] => [...cells.slice(0, 1), ...cells.slice(1).toReversed()];

/** Returns the branches of a \A whose body may assign: the conjunction of its instances, in TLC's order. */
export function forEach(
  ax: ActionContext,
  e: Extract<Expr, { kind: "forall" | "exists" }>,
  start: Outcome,
): readonly Outcome[] {
  const descend = (inside: ActionContext, i: number, o: readonly Outcome[]): readonly Outcome[] => {
    if (i === e.bindings.length)
      return o.flatMap((x) => explore({ ...inside, label: undefined, underAll: true }, e.body, x));
    const { variable, set } = e.bindings[i];
    let current = o;
    const restrict = (list: readonly Outcome[], t: Term): readonly Outcome[] =>
      list.flatMap((x) => {
        const path = assume(ax.cx.m.terms, x.path, t);
        return path === null ? [] : [{ ...x, path }];
      });
    const contextOf = (cell: Guarded<Sym>): Context => {
      const { env } = bindVariable({ ...at(inside, start), failures: [] }, variable, cell.value, set.span);
      return { ...inside.cx, env };
    };
    const failuresAsFirst = (cell: Guarded<Sym>): readonly Failure[] => {
      const cx: Context = { ...contextOf(cell), failures: [] };
      descend({ cx, inputs: ax.inputs, init: ax.init }, i + 1, restrict(o, cell.guard));
      return cx.failures;
    };
    const found = elementsOf(at(ax, start), evaluate(at(ax, start), set), set.span);
    const needsOrder = !areOrdered([found]) && mayFail(at(ax, start), found.flatMap(failuresAsFirst));
    const cells = needsOrder ? inOrder(at(ax, start), found, set.span) : found;
    const { failures } = ax.cx;
    const before = failures.length;
    const reorderingGroups = reorders(ax.cx, cells);
    for (const cell of inTlcOrder(cells)) {
      const present = restrict(current, cell.guard);
      for (const x of present) bindVariable(at(inside, x), variable, cell.value, set.span); // checks a tuple pattern
      // in a permuted state this element comes first, and may fail there
      if (reorderingGroups.length > 0 && current !== o)
        for (const f of failuresAsFirst(cell)) doubt(at(ax, start), reorderingGroups, f.guard);
      const cx = contextOf(cell);
      current = [...descend({ ...inside, cx }, i + 1, present), ...restrict(current, not(cell.guard))];
      if (joins(ax) && current.length > ax.cx.machine.limits.outcomes)
        current = joinOutcomes(ax.cx, ax.inputs, current);
    }
    if (failures.length > before) refuseOrder(ax.cx, cells);
    return current;
  };
  return descend(ax, 0, [named(ax, start)]);
}
