// A choice from a comprehension over a large set, or from a set around one, such as `[S -> {Ack(n) : n \in Nat}]`. The
// comprehension has no symbolic value, so the choice follows the expression.
import type { Expr } from "../../../src/core/ir/ir.ts";
import { FALSE, type Term, TRUE, not } from "../../../src/solver/term/term-table.ts";
import { bindVariable, satisfies } from "../bindings.ts";
import { type Context, type Failure, derive, isUnsupported, mayFail, Unsupported, under } from "../context.ts";
import { evaluate, evaluateSet } from "../evaluate.ts";
import { boundedFilter } from "../operators/bounded-filter.ts";
import { type Comprehension, comprehensionOf } from "../operators/comprehension.ts";
import { member } from "../operators/member.ts";
import { seeThrough } from "../see-through.ts";
import { elementsOf, listed } from "../values/expand.ts";
import { isInfinite } from "../values/infinite.ts";
import { mostElements } from "../values/most-elements.ts";
import type { Guarded, Sym } from "../values/sym.ts";
import { requireComparablePicks } from "./comparable-picks.ts";
import { mayBeMixed } from "../values/mixed.ts";
import { Inputs } from "./outcome.ts";
import { joinFields, pick, pickEither } from "./pick.ts";
import { wantsPick } from "./wants-pick.ts";

/** Is `e` a comprehension over a set that is better not enumerated, or is it built from a huge one? */
export function pickable(cx: Context, e: Expr, inputs: Inputs | null): boolean {
  if (inputs === null) return false;
  const written = comprehensionOf(cx, e);
  if (written === null) return hasHugeComprehension(cx, e, inputs);
  return written.bindings.some(
    (b) =>
      pickable(written.cx, b.set, inputs) ||
      wantsPick(cx, evaluate(derive(written.cx, { failures: [] }), b.set), inputs),
  );
}

/** An element of the set that `e` denotes, selected by inputs. */
export function pickElement(cx: Context, inputs: Inputs, e: Expr): Guarded<Sym> {
  if (!pickable(cx, e, inputs)) return pick(cx, inputs, evaluate(cx, e), e.span);
  const written = comprehensionOf(cx, e);
  if (written === null) return pickNested(cx, inputs, e);
  const small =
    written.kind === "filter" && !written.union ? boundedFilter(written.cx, written.bindings[0], written.body) : null;
  if (small !== null) return pick(cx, inputs, small, e.span);
  const picked = pickByBindings(cx, inputs, written, e);
  if (written.kind === "map" && mayBeMixed([picked])) {
    const again = { ...written, cx: derive(written.cx, { failures: [] }) };
    requireComparablePicks(cx, picked, pickByBindings(cx, new Inputs(cx.m), again, e), e.span);
  }
  return picked;
}

/** Picks an element of the comprehension that `e` denotes by picking its bound variables. */
function pickByBindings(cx: Context, inputs: Inputs, written: Comprehension, e: Expr): Guarded<Sym> {
  const { terms } = cx.m;
  let there: Context | null = written.cx;
  let guard: Term = TRUE;
  let last: Sym = cx.m.ground(false);
  for (const { variable, set } of written.bindings) {
    const picked = pickElement(written.cx, inputs, set);
    guard = terms.and(guard, picked.guard);
    last = picked.value;
    if (written.kind === "map") inputs.record(variable.id, picked.value);
    const present: Context | null = there && under(there, picked.guard);
    // `satisfies` binds the variable of a filter
    there = present && (written.kind === "filter" ? present : bindVariable(present, variable, picked.value, set.span));
  }
  if (there === null) return { guard: FALSE, value: last };
  if (written.union) {
    const picked = pick(there, inputs, evaluate(there, written.body), e.span);
    return { guard: terms.and(guard, picked.guard), value: picked.value };
  }
  if (written.kind === "map") return { guard, value: evaluate(there, written.body) };
  return { guard: terms.and(guard, satisfies(there, written.bindings[0], last, written.body)), value: last };
}

/** Returns the operands that supply the elements of a union, a difference, a product, or a set of records or functions.
 *  Any other expression has none. */
function setOperandsOf(e: Expr): readonly Expr[] {
  if (e.kind === "record-set") return e.fields.map(({ value }) => value);
  if (e.kind === "product") return e.factors;
  if (e.kind !== "builtin") return [];
  const [left, right] = e.arguments.filter((operand) => operand.kind !== "lambda");
  if (e.operator === "\\union") return [left, right];
  if (e.operator === "\\") return [left];
  return e.operator === "->" ? [right] : [];
}

/** Whether `written` is, or is built from, a comprehension that is neither enumerable nor a lazy set. */
function hasHugeComprehension(outer: Context, written: Expr, inputs: Inputs): boolean {
  const seen = seeThrough(derive(outer, { failures: [] }), written);
  const comprehension = comprehensionOf(seen.cx, seen.expr);
  if (comprehension === null) return setOperandsOf(seen.expr).some((e) => hasHugeComprehension(seen.cx, e, inputs));
  const { cx, kind, bindings, body } = comprehension;
  return bindings.some((binding) => {
    if (hasHugeComprehension(cx, binding.set, inputs)) return true;
    const base = valueOrNull(cx, binding.set);
    if (base === null || mostElements(cx.m, base) <= cx.machine.limits.enumeration || !wantsPick(cx, base, inputs))
      return false;
    const isGenerated = seen.expr.kind === "filter" && seen.expr.isGenerated === true;
    return kind === "map" || !(isGenerated || isInfinite(base) || boundedFilter(cx, binding, body) !== null);
  });
}

/** An unsupported operand may be part of a constant, which the explicit evaluator computes as a whole. */
function valueOrNull(cx: Context, e: Expr): Sym | null {
  try {
    return evaluate(cx, e);
  } catch (error) {
    if (isUnsupported(error)) return null;
    throw error;
  }
}

/** Picks an element of a set constructor from elements of its `setOperandsOf`.
 *
 *  Precondition: no evaluation can fail, since the order of the elements would decide which error is met. Throws
 *  `Unsupported` otherwise. */
function pickNested(outer: Context, inputs: Inputs, written: Expr): Guarded<Sym> {
  const failures: Failure[] = [];
  const { cx, expr } = seeThrough(derive(outer, { failures }), written);
  const picked = pickByOperands(cx, inputs, expr);
  if (mayFail(outer, failures))
    throw new Unsupported("a set is too large to enumerate, and some of its elements may be undefined", expr.span);
  return picked;
}

function pickByOperands(cx: Context, inputs: Inputs, e: Expr): Guarded<Sym> {
  const { m } = cx;
  const operands = setOperandsOf(e);
  const picked = operands.map((set) => pickElement(cx, inputs, set));
  if (e.kind !== "builtin") {
    const keyOf = (i: number): Sym => m.ground(e.kind === "record-set" ? e.fields[i].name : i + 1);
    return joinFields(
      cx,
      picked.map((element, i) => ({ key: keyOf(i), present: TRUE, element })),
      e.span,
    );
  }
  if (e.operator === "\\union") {
    requireComparablePicks(cx, picked[0], picked[1], e.span);
    return pickEither(cx, inputs, picked[0], picked[1]);
  }
  const [left, right] = e.arguments.filter((operand) => operand.kind !== "lambda");
  if (e.operator === "\\") {
    const [{ guard, value }] = picked;
    const removed = evaluateSet(cx, right);
    const inside = under(cx, guard);
    return { guard: inside === null ? FALSE : m.terms.and(guard, not(member(inside, value, removed, e.span))), value };
  }
  const domain = listed(cx, elementsOf(cx, evaluate(cx, left), e.span), cx.machine.limits.expansion, e.span);
  const fields = domain.map(({ guard, value }, i) => ({
    key: value,
    present: guard,
    element: i === 0 ? picked[0] : pickElement(cx, inputs, right),
  }));
  return joinFields(cx, fields, e.span);
}
