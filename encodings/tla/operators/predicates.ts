// The symbolic rules for the built-in operators whose value is a Boolean. Each returns the formula under which the
// operator is TRUE, and records with `fail` the conditions under which TLC would report an error.
import type { Span } from "../../../src/base/span.ts";
import type { PredicateName } from "../../../src/core/ir/builtins.ts";
import type { Expr } from "../../../src/core/ir/ir.ts";
import { forMembership } from "../../../src/core/ir/lazy-functions.ts";
import { isSettableKey } from "../../../src/core/ir/register-key.ts";
import { FALSE, TRUE, type Term, not } from "../../../src/solver/term/term-table.ts";
import { bagIn, isBag, isSubBag } from "./bags.ts";
import { satisfies } from "../bindings.ts";
import { composed } from "../actions/compose.ts";
import { comprehensionOf } from "./comprehension.ts";
import { cardinality } from "./cardinality.ts";
import { sizedSubsets } from "./filter.ts";
import { isInfinite } from "../values/infinite.ts";
import type { SizedSubsets } from "../values/lazy-set.ts";
import { type Context, derive, fail, onlyWhere, Unsupported, under } from "../context.ts";
import { equal } from "../values/equal.ts";
import { evaluate, evaluateBool, truth } from "../evaluate.ts";
import { evaluateForErrors } from "./evaluate-for-errors.ts";
import { isFiniteSet } from "../values/finiteness.ts";
import { less, lessOrEqual } from "./integers.ts";
import { member, subset } from "./member.ts";
import { type BuiltinExpr, binary, operand, type Rule, unary, valueOf } from "./operands.ts";
import { partsOf } from "../values/parts.ts";
import type { Sym } from "../values/sym.ts";
import { listedInside } from "./pointwise.ts";
import { isHuge } from "./intervals.ts";
import { anyDefined } from "../undefined-values.ts";
import { requireTestable } from "./wide-filters.ts";

/** The condition under which each built-in predicate holds. */
export const predicates: { readonly [N in PredicateName]: Rule<Term> } = {
  "=": binary(equal),
  "#": negated(binary(equal)),
  "~": (cx, e) => not(evaluateBool(cx, operand(e, 0))),
  "=>": (cx, e) => {
    if (cx.machine.program.skipsUndefined === true)
      return anyDefined(cx, [(at) => not(evaluateBool(at, operand(e, 0))), (at) => evaluateBool(at, operand(e, 1))]);
    const premise = evaluateBool(cx, operand(e, 0));
    const inside = under(cx, premise);
    return inside === null ? TRUE : cx.m.terms.implies(premise, evaluateBool(inside, operand(e, 1)));
  },
  "<=>": (cx, e) => cx.m.terms.iff(evaluateBool(cx, operand(e, 0)), evaluateBool(cx, operand(e, 1))),
  "\\in": isMember,
  "\\notin": negated(isMember),
  "\\subseteq": binary(subset),
  "\\cdot": (cx, e) => composed(cx, operand(e, 0), operand(e, 1)),
  "<": binary(less),
  ">": binary((cx, a, b, span) => less(cx, b, a, span)),
  "\\leq": binary(lessOrEqual),
  "\\geq": binary((cx, a, b, span) => lessOrEqual(cx, b, a, span)),
  IsFiniteSet: unary(isFiniteSet),
  WriteFile: (_, e) => {
    throw new Unsupported("writing files needs an explicit search", e.span);
  },
  // nothing is printed, but evaluating the operand may fail
  PrintT: unary((cx, _shown, span) => {
    if (cx.machine.failsAtPrint) fail(cx, TRUE, "print", span);
    return TRUE;
  }),
  Assert: (cx, e) => {
    const holds = truth(cx, valueOf(cx, e, 0), e.span);
    evaluateForErrors(cx, operand(e, 1));
    fail(cx, not(holds), "assert", e.span);
    return holds;
  },
  TLCSet: (cx, e) => {
    const key = valueOf(cx, e, 0);
    const stored = evaluateForErrors(cx, operand(e, 1));
    if (stored !== null) listedInside(cx, stored, e.span); // a register holds all values of a function
    fail(cx, not(isSettable(cx, key, e.span)), "kind", e.span);
    return TRUE;
  },
  IsABag: unary(isBag),
  BagIn: binary(bagIn),
  "\\sqsubseteq": binary(isSubBag),
};

/** The condition under which TLCSet accepts the key. */
function isSettable(cx: Context, key: Sym, span: Span): Term {
  const { terms } = cx.m;
  switch (key.kind) {
    case "ground":
      return isSettableKey(key.value) ? TRUE : FALSE;
    case "integer":
      return lessOrEqual(cx, cx.m.ground(0), key, span);
    case "choice":
    case "union":
      return terms.any(key.alternatives.map(({ guard, value }) => terms.and(guard, isSettable(cx, value, span))));
    default:
      return FALSE;
  }
}

function negated(rule: Rule<Term>): Rule<Term> {
  return (cx, e) => not(rule(cx, e));
}

/** Membership in a set literal is a disjunction of equalities from left to right, as in TLC. All elements must be
 *  defined, but they need not be comparable with each other. */
function isMember(cx: Context, e: BuiltinExpr): Term {
  const x = valueOf(cx, e, 0);
  const set = forMembership(operand(e, 1));
  if (set.kind !== "set") return memberOfExpression(cx, x, set, e.span);
  let found: Term = FALSE;
  let inside: Context | null = cx;
  for (const element of set.elements.map((y) => evaluate(cx, y))) {
    const isEqual: Term = equal(inside, x, element, e.span);
    found = cx.m.terms.or(found, isEqual);
    inside = under(inside, not(isEqual));
    if (inside === null) break;
  }
  return found;
}

/** As in TLC, x \in {y \in S : P(y)} tests only x \in S and P(x) if S is a lazy set such as SUBSET T. If S is
 *  enumerated, P is evaluated for all its elements. */
function memberOfExpression(cx: Context, x: Sym, set: Expr, span: Span): Term {
  const comprehension = comprehensionOf(cx, set);
  if (comprehension === null || comprehension.kind !== "filter") return member(cx, x, evaluate(cx, set), span);
  const [binding] = comprehension.bindings;
  const { set: base } = binding;
  const elements = evaluate(comprehension.cx, base);
  if (isListed(cx, elements)) return member(cx, x, evaluate(cx, set), span);
  const test = (inside: Context, y: Sym): Term => satisfies(inside, binding, y, comprehension.body);
  if (isHuge(cx.m, elements)) requireTestable(comprehension.cx, elements, test, span);
  const before = cx.failures.length;
  const inBase = memberOfExpression(comprehension.cx, x, base, span);
  const mayMismatch = cx.failures.length > before && !isInfinite(elements);
  const subsets = mayMismatch ? sizedSubsets(comprehension.cx, binding, elements, comprehension.body) : null;
  // as in TLC, a value of any kind may be looked up in an empty set of subsets
  if (subsets !== null) onlyWhere(cx, before, hasSubsets(derive(cx, { failures: [] }), subsets, span));
  const inside = under(comprehension.cx, inBase);
  return inside === null ? FALSE : cx.m.terms.and(inBase, test(inside, x));
}

function hasSubsets(cx: Context, { universe, size }: SizedSubsets, span: Span): Term {
  const isNatural = lessOrEqual(cx, cx.m.ground(0), size, span);
  return cx.m.terms.and(isNatural, lessOrEqual(cx, size, cardinality(cx, universe, span), span));
}

/** Whether TLC would enumerate the set, as opposed to keeping it lazy. */
const isListed = ({ m }: Context, s: Sym): boolean =>
  !isHuge(m, s) && partsOf(s).every((part) => part.value.kind !== "lazy" || part.value.set.kind === "interval");
