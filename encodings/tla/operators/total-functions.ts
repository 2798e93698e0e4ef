// Operators that quantify over the whole domain of a total function. That is a function over an infinite set or a wide
// interval, which is represented by its constructor and its history of EXCEPT updates; see NOTE(total functions) in
// updates.ts.
import type { Span } from "../../../src/base/span.ts";
import { FALSE, TRUE, type Term, not } from "../../../src/solver/term/term-table.ts";
import { ageOf } from "../../../src/solver/term/younger.ts";
import { type Context, Unsupported, derive, mayFail, under } from "../context.ts";
import { canEliminate, eliminate } from "../actions/eliminate.ts";
import { equal } from "../values/equal.ts";
import { unlistedIn } from "../values/infinite.ts";
import { boundsOf, isHuge } from "./intervals.ts";
import { member } from "./member.ts";
import { Inputs } from "../actions/outcome.ts";
import { pick } from "../actions/pick.ts";
import { applyPointwise, domainOfPointwise, listedInside } from "./pointwise.ts";
import type { Pointwise, Sym } from "../values/sym.ts";
import type { SymTable } from "../values/sym-table.ts";
import { historyOf, isTotal, sharedLength, updatesIn } from "../values/updates.ts";

/** Encodes a condition on one key, in a context in which that key is in the domain. */
type Test = (inside: Context, key: Sym) => Term;

/** Whether a function over this wide interval is kept as a constructor. If only `Limits.totals` prevents that, it
 *  records the limit as exceeded. */
export function isWideDomain({ m, machine }: Context, domain: Sym): boolean {
  const bounds = boundsOf(domain);
  if (bounds?.low.kind !== "ground" || bounds.high.kind !== "ground" || !isHuge(m, domain)) return false;
  if (!machine.limits.totals) machine.exceeded.add("totals");
  return machine.limits.totals;
}

/** Returns `f`, whose domain is finite. Throws `Unsupported` if some value may fail: TLC computes them all, whereas the
 *  encoding would notice only those that are read. */
export function requireDefined(cx: Context, f: Pointwise, span: Span): Pointwise {
  const isolated: Context = derive(cx, { failures: [] });
  const key = pick(isolated, new Inputs(cx.m), domainOfPointwise(cx, f, span), span);
  const inside = under(isolated, key.guard);
  if (inside !== null) listedInside(inside, applyPointwise(inside, f, key.value, span), span);
  if (mayFail(cx, isolated.failures))
    throw new Unsupported("a function over a wide interval may have an undefined value", span);
  return f;
}

/** Returns the condition that `s` has a part that no state can hold. A total function may be a value of a function, but
 *  must not occur in a set or a key. */
export function unstorableIn(m: SymTable, s: Sym): Term {
  const { terms } = m;
  if (!m.hasTotals || unlistedIn(m, s) === FALSE) return unlistedIn(m, s);
  if (s.kind === "pointwise") return isTotal(s) ? FALSE : TRUE;
  if (s.kind === "union") return terms.any(s.alternatives.map((a) => terms.and(a.guard, unstorableIn(m, a.value))));
  if (s.kind !== "function") return unlistedIn(m, s);
  return terms.any(s.cells.map((c) => terms.and(c.guard, terms.or(unlistedIn(m, c.key), unstorableIn(m, c.value)))));
}

/** Encodes f = g. If both have the same constructor, they can differ only at the keys of their updates. */
export function equalTotals(cx: Context, f: Pointwise, g: Pointwise, span: Span): Term {
  const histories = [historyOf(f), historyOf(g)];
  const commonPrefix = sharedLength(histories);
  const agree: Test = (inside, key) =>
    equal(inside, applyPointwise(inside, f, key, span), applyPointwise(inside, g, key, span), span);
  if (commonPrefix > 0)
    return forUpdatedKeys(
      cx,
      histories.flatMap((history) => history.slice(commonPrefix)),
      agree,
    );
  return ifSameDomain(cx, f, domainOfPointwise(cx, g, span), span, (inside, domain) =>
    forAllKeys(inside, domain, agree, span),
  );
}

/** Encodes f \in [domain -> range]. */
export function isTotalIn(cx: Context, f: Pointwise, domain: Sym, range: Sym, span: Span): Term {
  const inRange =
    (g: Pointwise): Test =>
    (inside, key) =>
      member(inside, applyPointwise(inside, g, key, span), range, span);
  const history = historyOf(f);
  // if the constructor is always within the range, only the updated keys need a test
  return ifSameDomain(cx, f, domain, span, (inside) =>
    forAllKeys(inside, domain, inRange(history[0]), span) === TRUE
      ? forUpdatedKeys(inside, history, inRange(f))
      : forAllKeys(inside, domain, inRange(f), span),
  );
}

/** Returns the condition that `f` has this domain, and that `test` holds of the domain. */
function ifSameDomain(cx: Context, f: Pointwise, domain: Sym, span: Span, test: Test): Term {
  const isSame = equal(cx, domainOfPointwise(cx, f, span), domain, span);
  const inside = under(cx, isSame);
  return inside === null ? FALSE : cx.m.terms.and(isSame, test(inside, domain));
}

/** Returns the condition that `test` holds for each key that the history has updated. */
function forUpdatedKeys(cx: Context, history: readonly Pointwise[], test: Test): Term {
  return cx.m.terms.all(
    updatesIn(history).map(({ when, key }) => {
      const inside = under(cx, when);
      return inside === null ? TRUE : cx.m.terms.implies(when, test(inside, key));
    }),
  );
}

/** Encodes that `test` holds on all of `domain`, by quantifier elimination. Throws `Unsupported` if that fails. */
function forAllKeys(cx: Context, domain: Sym, test: Test, span: Span): Term {
  const { terms } = cx.m;
  const [age, inputs] = [ageOf(terms), new Inputs(cx.m)];
  const isolated: Context = derive(cx, { failures: [] });
  const key = pick(isolated, inputs, domain, span);
  const inside = under(isolated, key.guard);
  const conditions = inside === null ? [] : [terms.and(key.guard, not(test(inside, key.value)))];
  const hasCounterexample =
    mayFail(cx, isolated.failures) || !canEliminate(cx.machine, inputs)
      ? null
      : eliminate(cx.machine, { conditions, constraints: inputs.constraints, inputs: inputs.made, age });
  if (hasCounterexample !== null) return not(hasCounterexample);
  throw new Unsupported(
    "a condition on all values of a function with an infinite or very large domain is too complex",
    span,
  );
}
