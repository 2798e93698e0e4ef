// Lazy functions in the symbolic evaluator: a constructor `[x \in S |-> e]` whose body is evaluated only at the keys
// that are read. Recursive functions and those with an infinite or huge domain need this. Values are memoized for each
// concrete key.
import type { Span } from "../../../src/base/span.ts";
import type { Expr } from "../../../src/core/ir/ir.ts";
import { FALSE, TRUE, type Term, not } from "../../../src/solver/term/term-table.ts";
import { alternativesOf } from "../values/alternatives.ts";
import { cellsOfFunction } from "../values/cells.ts";
import {
  type Computed,
  type Context,
  type Failure,
  Unsupported,
  derive,
  fail,
  joinFailures,
  serves,
  under,
} from "../context.ts";
import { type LazyFunction, bind } from "../environment.ts";
import { bindVariable, forEachBinding, keyOf } from "../bindings.ts";
import { evaluate, evaluateSet } from "../evaluate.ts";
import { compute, enter, used } from "../names.ts";
import { apply, functionOf } from "./functions.ts";
import { pointwise } from "./pointwise.ts";
import { member } from "./member.ts";
import { isLinearRecursion } from "./is-linear-recursion.ts";
import { isInfinite } from "../values/infinite.ts";
import { mergeAll } from "../values/merge.ts";
import type { Ground, Guarded, KnownForm, DeferredFailure, Sym } from "../values/sym.ts";
import { isWideDomain } from "./total-functions.ts";

/** Returns the function that `e` constructs, with only its domain evaluated. */
export function lazyFunction(cx: Context, e: Extract<Expr, { kind: "function" }>): LazyFunction {
  const domains = e.bindings.map((binding) => evaluateSet(cx, binding.set));
  const made: LazyFunction = {
    kind: "lazy-function",
    expr: e,
    env: cx.env,
    path: cx.path,
    domains,
    isTotal: domains.some((s) => isInfinite(s) || (e.self === null && isWideDomain(cx, s))),
    memo: new Map(),
    active: new Map(),
    isUnfolding: false,
  };
  if (e.self !== null) made.env = bind(cx.env, e.self, made);
  return made;
}

/** Returns DOMAIN f. */
export function domainOfLazy(cx: Context, { domains }: LazyFunction): Sym {
  return domains.length === 1 ? domains[0] : cx.m.lazy({ kind: "product", factors: domains });
}

/** Evaluates f[x], for each key that x may be. A fold over a set with many possible values, such as a sum by
 *  `f[T \in SUBSET S] == ... f[T \ {x}]`, is unfolded like a recursive operator instead. */
export function applyLazy(cx: Context, f: LazyFunction, x: Sym, span: Span): Sym {
  const { enumeration, unfoldedKeys } = cx.machine.limits;
  const mayUnfold = unfoldedKeys < enumeration && x.kind === "set" && isLinearRecursion(f.expr);
  const keys = mayUnfold && f.isUnfolding ? null : alternativesOf(cx, x, mayUnfold ? unfoldedKeys : enumeration);
  if (keys !== null) return applyToKeys(cx, f, keys, span, (atKey, key) => valueAt(atKey, f, key, span));
  if (!mayUnfold) return applyToAny(cx, f, x, span);
  const wasUnfolding = f.isUnfolding;
  f.isUnfolding = true;
  try {
    return bodyAt(cx, f, x, span);
  } finally {
    f.isUnfolding = wasUnfolding;
  }
}

/** Merges the results of `valueOf` for the keys in the domain of `f`. Any other key is a failure. */
export function applyToKeys(
  cx: Context,
  f: LazyFunction,
  keys: readonly Guarded<Ground>[],
  span: Span,
  valueOf: (atKey: Context, key: Ground) => Sym,
): Sym {
  const parts: Guarded<Sym>[] = [];
  for (const key of keys) {
    const inside = under(cx, key.guard);
    if (inside === null) continue;
    const isKey = inDomain(inside, f, key.value, span);
    fail(inside, not(isKey), "apply", span);
    const atKey = under(inside, isKey);
    if (atKey !== null) parts.push({ guard: cx.m.terms.and(key.guard, isKey), value: valueOf(atKey, key.value) });
  }
  return parts.length === 0 ? cx.m.noValue : mergeAll(cx.m, parts);
}

/** Evaluates f[x] for an x with too many possible values to evaluate them one by one. */
function applyToAny(cx: Context, f: LazyFunction, x: Sym, span: Span): Sym {
  // `self` is set for a recursive function, which must be evaluated key by key
  if (f.expr.self !== null && !f.isTotal)
    return apply(cx, cx.m.pointwise({ kind: "known", ...listFunction(cx, f) }), x, span);
  if (f.expr.self !== null)
    throw new Unsupported("the argument of a recursive function has too many possible values", span);
  return bodyAt(cx, f, x, span);
}

/** Evaluates the body of `f` with the symbolic `x` for its key. */
function bodyAt(cx: Context, f: LazyFunction, x: Sym, span: Span): Sym {
  const isKey = member(cx, x, domainOfLazy(cx, f), span);
  fail(cx, not(isKey), "apply", span);
  let inside = under(derive(cx, { env: f.env, depth: cx.depth + 1 }), isKey);
  if (inside !== null && f.expr.self !== null)
    inside = enter(derive(inside, { depth: cx.depth }), { recursive: true }, f.env, span);
  if (inside === null) return cx.m.noValue;
  for (const [i, binding] of f.expr.bindings.entries()) {
    inside = bindVariable(
      inside,
      binding.variable,
      f.expr.bindings.length === 1 ? x : apply(inside, x, cx.m.ground(i + 1), span),
      span,
    );
  }
  return evaluate(inside, f.expr.body);
}

/** Evaluates a function with a finite domain at all its keys. */
export function listFunction(cx: Context, f: LazyFunction): KnownForm {
  const entries: { key: Sym; guard: Term; value: Sym }[] = [];
  const deferred: DeferredFailure[] = [];
  const { span, bindings } = f.expr;
  forEachBinding(derive(cx, { env: f.env }), bindings, TRUE, (inside, guard) => {
    const keys = alternativesOf(cx, keyOf(inside, bindings), cx.machine.limits.enumeration);
    if (keys === null) throw new Unsupported("the domain of a recursive function has too many possible elements", span);
    for (const { value: key, guard: isKey } of keys) {
      const when = cx.m.terms.and(guard, isKey);
      if (when === FALSE) continue;
      const failures: Failure[] = [];
      entries.push({ key, guard: when, value: valueAt(derive(inside, { failures }), f, key, span) });
      if (failures.length > 0) deferred.push({ when, key, failures: joinFailures(cx.m.terms, failures) });
    }
  });
  return { f: functionOf(cx, entries, span), late: deferred };
}

/** Returns the condition that `key` is in the domain of `f`. */
function inDomain(cx: Context, f: LazyFunction, key: Ground, span: Span): Term {
  if (f.domains.length === 1) return member(cx, key, f.domains[0], span);
  const components = componentsOf(cx, key, f.domains.length);
  if (components === null) return FALSE;
  return cx.m.terms.all(f.domains.map((domain, i) => member(cx, components[i], domain, span)));
}

/** Returns the components of a key that is a tuple of `count` elements; null for any other key. */
function componentsOf(cx: Context, key: Ground, count: number): readonly Sym[] | null {
  if (typeof key.value !== "object" || key.value.kind !== "tuple" || key.value.elements.length !== count) return null;
  return cellsOfFunction(cx.m, key).map((entry) => entry.value);
}

/** Returns the context in which the value of `f` at a key is computed. */
export function insideOf(cx: Context, f: LazyFunction, key: Ground, span: Span): Context {
  const components = f.expr.bindings.length === 1 ? [key] : (componentsOf(cx, key, f.expr.bindings.length) ?? []);
  let inside: Context = derive(cx, { env: f.env, depth: cx.depth + 1 });
  f.expr.bindings.forEach((binding, i) => {
    inside = bindVariable(inside, binding.variable, components[i], span);
  });
  return inside;
}

/** Returns the value at a key in the domain. It is computed under the path on which the function was made, so that all
 *  uses can share it. `f.active` has the keys that are being computed, to detect circular definitions. */
function valueAt(cx: Context, f: LazyFunction, key: Ground, span: Span): Sym {
  const known = f.memo.get(key)?.find((entry) => serves(cx, entry));
  if (known !== undefined) return used(cx, known);
  const inside = derive(insideOf(cx, f, key, span), { path: f.path, caller: { path: cx.path, caller: cx.caller } });
  const active = f.active.get(key);
  if (active !== undefined) return activeValue(inside, f, active, span);
  f.active.set(key, { f: null });
  let computed: Computed;
  try {
    computed = compute(inside, f.expr.body, span);
  } finally {
    f.active.delete(key); // callers catch `Unsupported` and evaluate in another way
  }
  f.memo.set(key, [...(f.memo.get(key) ?? []), computed]);
  return used(cx, computed);
}

/** Returns the value at a key that is still being computed. It must be a function, which may refer to itself. */
function activeValue(inside: Context, f: LazyFunction, value: { f: Sym | null }, span: Span): Sym {
  const { body } = f.expr;
  if (body.kind !== "function" || body.self !== null)
    throw new Unsupported("a recursive function has a circular definition", span);
  value.f ??= pointwise(inside, lazyFunction(inside, body));
  return value.f;
}
