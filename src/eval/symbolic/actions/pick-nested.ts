// A choice from a set that is built around a comprehension over a huge set, such as `[S -> {Ack(n) : n \in Nat}]`. The
// comprehension has no symbolic value, so the choice follows the expression.
import type { Expr } from "../../../core/ir/ir.ts";
import { TRUE, not } from "../../../solver/term/term-table.ts";
import { type Context, type Failure, isUnsupported, mayFail, Unsupported } from "../context.ts";
import { evaluate, evaluateSet } from "../evaluate.ts";
import { boundedFilter } from "../operators/bounded-filter.ts";
import { comprehensionOf } from "../operators/comprehension.ts";
import { member } from "../operators/member.ts";
import { seeThrough } from "../see-through.ts";
import { elementsOf, listed } from "../values/expand.ts";
import { isInfinite } from "../values/infinite.ts";
import { mostElements } from "../values/most-elements.ts";
import type { Guarded, Sym } from "../values/sym.ts";
import { pickElement } from "./action.ts";
import type { Inputs } from "./outcome.ts";
import { joinFields, pickEither } from "./pick.ts";
import { wantsPick } from "./wants-pick.ts";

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
export function hasHugeComprehension(outer: Context, written: Expr, inputs: Inputs): boolean {
  const seen = seeThrough({ ...outer, failures: [] }, written);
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
export function pickNested(outer: Context, inputs: Inputs, written: Expr): Guarded<Sym> {
  const failures: Failure[] = [];
  const { cx, expr } = seeThrough({ ...outer, failures }, written);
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
  if (e.operator === "\\union") return pickEither(cx, inputs, picked[0], picked[1]);
  const [left, right] = e.arguments.filter((operand) => operand.kind !== "lambda");
  if (e.operator === "\\") {
    const [{ guard, value }] = picked;
    return { guard: m.terms.and(guard, not(member(cx, value, evaluateSet(cx, right), e.span))), value };
  }
  const domain = listed(cx, elementsOf(cx, evaluate(cx, left), e.span), cx.machine.limits.expansion, e.span);
  const fields = domain.map(({ guard, value }, i) => ({
    key: value,
    present: guard,
    element: i === 0 ? picked[0] : pickElement(cx, inputs, right),
  }));
  return joinFields(cx, fields, e.span);
}
