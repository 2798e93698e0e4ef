// Binds the variables of quantifiers, comprehensions and function constructors to symbolic values. A set consists of
// cells: possible elements, each with the guard under which it is present.
import { InternalError } from "../../src/base/invariant.ts";
import type { Span } from "../../src/base/span.ts";
import type { Binding as BoundIn, BoundVariable, Expr } from "../../src/core/ir/ir.ts";
import { FALSE, TRUE, type Term, not } from "../../src/solver/term/term-table.ts";
import { cellsOfFunction } from "./values/cells.ts";
import { type Context, derive, fail, under } from "./context.ts";
import { bind, bindDefinitions, lookup } from "./environment.ts";
import { elementsOf } from "./values/expand.ts";
import { isFunction, keyValue, partsOf } from "./values/parts.ts";
import { listed } from "./operators/pointwise.ts";
import type { Value } from "../../src/core/value/value.ts";
import type { PlainSym, Sym } from "./values/sym.ts";
import { sequenceGuard } from "./operators/member.ts";
import { evaluate, evaluateBool } from "./evaluate.ts";
import { withIndices } from "./values/with-indices.ts";

/** Calls `visit` for each combination of elements, in the context where the variables are bound, with the guard of the
 *  combination. */
export function forEachBinding(
  cx: Context,
  bindings: readonly BoundIn[],
  guard: Term,
  visit: (cx: Context, guard: Term) => void,
): void {
  const sets = bindings.map((binding) => elementsOf(cx, evaluate(cx, binding.set), binding.set.span));
  const descend = (inside: Context, i: number, outerGuard: Term): void => {
    if (i === bindings.length) return visit(inLoopOver(sets, cx, inside), outerGuard);
    for (const cell of sets[i]) {
      const narrowed = under(inside, cell.guard);
      if (narrowed === null) continue;
      descend(
        bindVariable(narrowed, bindings[i].variable, cell.value, bindings[i].set.span),
        i + 1,
        cx.m.terms.and(outerGuard, cell.guard),
      );
    }
  };
  descend(cx, 0, guard);
}

/** Returns the context of a loop's body. A loop with at most one pass has no order, so it is no `Context.iteration`. */
export const inLoopOver = (sets: readonly (readonly unknown[])[], outside: Context, inside: Context): Context =>
  sets.every((cells) => cells.length <= 1) ? derive(inside, { iteration: outside.iteration }) : inside;

/** Binds a variable, or the names of a tuple pattern, to an element. An element that is not a tuple of that size is a
 *  failure. */
export function bindVariable(cx: Context, variable: BoundVariable, value: Sym, span: Span): Context {
  const env = bind(cx.env, variable.id, { kind: "value", value });
  if (variable.tuple === null) return derive(cx, { env, iteration: env });
  const size = variable.tuple.length;
  for (const part of partsOf(listed(cx, value, span))) {
    const fits = isFunction(part.value) ? isTupleOfSize(cx, withIndices(cx, part.value), size) : FALSE;
    fail(cx, cx.m.terms.and(part.guard, not(fits)), "kind", span);
  }
  return derive(cx, { env: bindDefinitions(env, variable.tuple, cx), iteration: env });
}

/** Returns the condition that an element satisfies the predicate of a filter. As in TLC, a tuple pattern is FALSE for a
 *  tuple of another length. */
export function satisfies(cx: Context, { variable, set }: BoundIn, element: Sym, predicate: Expr): Term {
  const fits = variable.tuple === null ? TRUE : not(hasOtherLength(cx, element, variable.tuple.length, set.span));
  const inside = under(cx, fits);
  if (inside === null) return FALSE;
  return cx.m.terms.and(fits, evaluateBool(bindVariable(inside, variable, element, set.span), predicate));
}

function hasOtherLength(cx: Context, element: Sym, size: number, span: Span): Term {
  const { terms } = cx.m;
  const functions = partsOf(listed(cx, element, span)).filter(({ value }) => isFunction(value));
  return terms.any(
    functions.map(({ guard, value }) => {
      const f = withIndices(cx, value);
      return terms.all([guard, sequenceGuard(cx, f), not(isTupleOfSize(cx, f, size))]);
    }),
  );
}

/** The condition that the keys 1..size are present, and no others. Precondition: `f` comes from `withIndices`. */
function isTupleOfSize(cx: Context, f: PlainSym, size: number): Term {
  const cells = cellsOfFunction(cx.m, f);
  return cx.m.terms.all([
    cells.length < size ? FALSE : TRUE,
    ...cells.map((cell) => (isIndexUpTo(keyValue(cell), size) ? cell.guard : not(cell.guard))),
  ]);
}

const isIndexUpTo = (key: Value | undefined, size: number): boolean =>
  typeof key === "number" && key >= 1 && key <= size;

/** Returns the function key for the current combination: the bound value, or the tuple of all of them. */
export function keyOf(cx: Context, bindings: readonly BoundIn[]): Sym {
  const values = bindings.map((binding) => {
    const found = lookup(cx.env, binding.variable.id, binding.variable.name);
    if (found.kind !== "value") throw new InternalError(`'${binding.variable.name}' is bound to a value`);
    return found.value;
  });
  return values.length === 1
    ? values[0]
    : cx.m.function(
        values.map((value, i) => ({ key: cx.m.ground(i + 1), guard: TRUE, value })),
        true,
      );
}
