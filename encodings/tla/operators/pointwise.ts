import type { Span } from "../../../src/base/span.ts";
import { FALSE, TRUE, type Term, not } from "../../../src/solver/term/term-table.ts";
import { type Context, derive, fail, under } from "../context.ts";
import type { LazyFunction } from "../environment.ts";
import { type Update, apply, domainOf, except } from "./functions.ts";
import { identical } from "../values/equal.ts";
import { unlistedIn } from "../values/infinite.ts";
import { member } from "./member.ts";
import { merge, mergeAll } from "../values/merge.ts";
import { partsOf } from "../values/parts.ts";
import { applyLazy, domainOfLazy, listFunction } from "./lazy-function.ts";
import type { Guarded, DeferredFailure, PlainSym, Pointwise, PointwiseForm, Sym } from "../values/sym.ts";

/** The function as a value: its values are computed in the state in which it was evaluated, wherever it is applied. */
export function pointwise(cx: Context, f: LazyFunction): Pointwise {
  return cx.m.pointwise({ kind: "computed", f, state: cx.state, next: cx.next, level: cx.level });
}

/** The context in which the values of a function are computed that is applied in `cx`. */
function origin(cx: Context, { state, next, level }: Extract<PointwiseForm, { kind: "computed" }>): Context {
  return derive(cx, { state, next, level });
}

/** DOMAIN f */
export function domainOfPointwise(cx: Context, { form }: Pointwise, span: Span): Sym {
  switch (form.kind) {
    case "computed":
      return domainOfLazy(cx, form.f);
    case "known":
      return domainOf(cx, form.f, span);
    case "except":
      return domainOfPointwise(cx, form.base, span);
  }
}

/** f[x] */
export function applyPointwise(cx: Context, p: Pointwise, x: Sym, span: Span): Sym {
  const { form } = p;
  if (form.kind === "computed") return applyLazy(origin(cx, form), form.f, x, span);
  if (form.kind === "known") {
    for (const l of form.late) {
      const inside = under(derive(cx, { failures: [] }), l.when);
      if (inside !== null) meet(cx, l, identical(inside, x, l.key, span));
    }
    return apply(cx, form.f, x, span);
  }
  const isKey = member(cx, x, domainOfPointwise(cx, p, span), span);
  fail(cx, not(isKey), "apply", span);
  const inside = under(cx, cx.m.terms.and(isKey, form.when));
  const hit = inside === null ? FALSE : cx.m.terms.and(form.when, identical(inside, x, form.key, span));
  const parts: Guarded<Sym>[] = [];
  if (hit !== FALSE) parts.push({ guard: hit, value: form.value });
  const missed = under(cx, cx.m.terms.and(isKey, not(hit)));
  if (missed !== null) parts.push({ guard: not(hit), value: applyPointwise(missed, form.base, x, span) });
  return parts.length === 0 ? cx.m.noValue : mergeAll(cx.m, parts);
}

/** Notes what fails in computing a value, where `asked`. */
export function meet(cx: Context, { when, failures }: DeferredFailure, asked: Term): void {
  const { terms } = cx.m;
  const here = terms.and(terms.and(cx.path.term, when), asked);
  for (const f of failures) {
    const guard = terms.and(here, f.guard);
    if (guard !== FALSE) cx.failures.push({ ...f, guard });
  }
}

/** [f EXCEPT ![key] = update(old)]; a key outside the domain changes nothing. TLC computes the old value in any case. */
export function exceptPointwise(cx: Context, p: Pointwise, key: Sym, span: Span, update: Update): Sym {
  const when = member(cx, key, domainOfPointwise(cx, p, span), span);
  const inside = under(cx, when);
  if (inside === null) return p;
  const old = applyPointwise(inside, p, key, span);
  return cx.m.pointwise({ kind: "except", base: p, when, key, value: update.value(inside, old) });
}

/** The value as it is to whoever looks at more than single values of a function: listed, if the domain is finite. What is
 *  in it stays as it is. */
export function listed(cx: Context, s: Sym, span: Span): Sym {
  if (s.kind === "pointwise") return listedPart(cx, s, span);
  if (s.kind !== "union" || !s.alternatives.some((a) => a.value.kind === "pointwise")) return s;
  const parts: Guarded<Sym>[] = [];
  for (const { guard, value } of s.alternatives) {
    const inside = under(cx, guard);
    if (inside !== null) parts.push({ guard, value: listedPart(inside, value, span) });
  }
  return parts.length === 0 ? s : mergeAll(cx.m, parts);
}

function listedPart(cx: Context, p: PlainSym, span: Span): Sym {
  if (p.kind !== "pointwise") return p;
  const { form } = p;
  switch (form.kind) {
    case "computed": {
      if (form.f.isTotal) return p;
      const { f, late } = listFunction(derive(origin(cx, form), { applied: true }), form.f);
      for (const l of late) meet(cx, l, TRUE);
      return f;
    }
    case "known":
      for (const l of form.late) meet(cx, l, TRUE);
      return form.f;
    case "except": {
      const base = listedPart(cx, form.base, span);
      const inside = base.kind === "pointwise" ? null : under(cx, form.when);
      if (inside === null) return base.kind === "pointwise" ? p : base;
      const changed = except(inside, base, [form.key], span, { usesOld: false, value: () => form.value });
      return merge(cx.m, form.when, changed, base);
    }
  }
}

/** The value with all functions in it listed whose domains are finite, as states hold it. */
export function listedInside(cx: Context, s: Sym, span: Span): Sym {
  if (unlistedIn(cx.m, s) === FALSE) return s;
  const inner = (guard: Term, value: Sym): Sym => {
    const inside = under(cx, guard);
    return inside === null ? value : listedInside(inside, value, span);
  };
  switch (s.kind) {
    case "pointwise": {
      const f = listedPart(cx, s, span);
      return f.kind === "pointwise" ? withListedUpdates(cx, f, span) : listedInside(cx, f, span);
    }
    case "function":
      return cx.m.function(
        s.cells.map((c) => ({ ...c, value: inner(c.guard, c.value) })),
        s.sequence,
      );
    case "set": {
      const guards = new Map<Sym, Term>();
      for (const c of s.cells) {
        const value = inner(c.guard, c.value);
        guards.set(value, cx.m.terms.or(guards.get(value) ?? FALSE, c.guard));
      }
      return cx.m.set([...guards].map(([value, guard]) => ({ guard, value })));
    }
    case "union":
      return mergeAll(
        cx.m,
        partsOf(s).map((p) => ({ guard: p.guard, value: inner(p.guard, p.value) })),
      );
    default:
      return s;
  }
}

/** Applies `listedInside` to the keys and values of a total function's updates. An update that needs no change keeps
 *  its identity, by which histories are compared. */
function withListedUpdates(cx: Context, f: Pointwise, span: Span): Pointwise {
  const { form } = f;
  if (form.kind !== "except") return f;
  const base = withListedUpdates(cx, form.base, span);
  const inside = under(cx, form.when);
  if (inside === null) return base === form.base ? f : base;
  const [key, value] = [form.key, form.value].map((part) => listedInside(inside, part, span));
  return base === form.base && key === form.key && value === form.value
    ? f
    : cx.m.pointwise({ ...form, base, key, value });
}
