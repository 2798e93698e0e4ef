import type { Expr } from "../../../src/core/ir/ir.ts";
import { mentionsPrime } from "../../../src/core/ir/mentions-prime.ts";
import { type Term, not } from "../../../src/solver/term/term-table.ts";
import { type ActionContext, at, explore, guard } from "./action.ts";
import { type Context, derive, fail, under } from "../context.ts";
import { type Environment, lookup } from "../environment.ts";
import { bindVariable } from "../bindings.ts";
import { evaluate } from "../evaluate.ts";
import { apply } from "../operators/functions.ts";
import { member } from "../operators/member.ts";
import type { Outcome } from "./outcome.ts";
import { assume } from "../path.ts";
import { leadsTo, unfold } from "../see-through.ts";
import { domainOfLazy, lazyFunction } from "../operators/lazy-function.ts";
import type { Sym } from "../values/sym.ts";

type FunctionExpr = Extract<Expr, { kind: "function" }>;

/** f[x] as an action. As in TLC, the body of a function that is written as an expression is an action as well: it may
 *  assign, and branch. Outside Init, that needs a body of action level. Any other application is a test. */
export function selection(ax: ActionContext, e: Extract<Expr, { kind: "select" }>, start: Outcome): readonly Outcome[] {
  const body = appliedBody(at(ax, start), e);
  if (body === null) return guard(ax, e, start);
  const path = assume(ax.cx.m.terms, start.path, body.inDomain);
  return path === null
    ? []
    : explore({ ...ax, cx: derive(ax.cx, { env: body.env, depth: ax.cx.depth + 1 }) }, body.expr, { ...start, path });
}

/** The body of the function in f[x] with its variables bound, and when x is an argument of it; null if f has no
 *  `functionBehind`. */
export function appliedBody(
  cx: Context,
  e: Extract<Expr, { kind: "select" }>,
): { readonly expr: Expr; readonly env: Environment | null; readonly inDomain: Term } | null {
  const f = functionBehind(cx, e.function);
  if (f === null) return null;
  const { bindings, body } = f.expr;
  const x = evaluate(cx, e.argument);
  const lazy = lazyFunction(derive(cx, { env: f.env }), f.expr);
  const outer: Context = derive(cx, { env: lazy.env });
  const components = bindings.map(
    (_, i): Sym => (bindings.length === 1 ? x : apply(cx, x, cx.m.ground(i + 1), e.span)),
  );
  const inDomain = member(cx, x, domainOfLazy(cx, lazy), e.span);
  fail(cx, not(inDomain), "apply", e.span);
  let inside = under(outer, inDomain);
  if (inside === null) return { expr: body, env: outer.env, inDomain };
  for (const [i, b] of bindings.entries()) inside = bindVariable(inside, b.variable, components[i], b.set.span);
  return { expr: body, env: inside.env, inDomain };
}

interface Constructor {
  readonly expr: FunctionExpr;
  readonly env: Environment | null;
}

/** Returns the function constructor that `e` denotes, if its body is evaluated as an action; otherwise null. */
export function functionBehind(cx: Context, e: Expr): Constructor | null {
  const found = constructorOf(cx, e);
  const isInInit = cx.next === null && cx.level === 0;
  return found === null || isInInit || leadsTo(derive(cx, { env: found.env }), found.expr.body, mentionsPrime)
    ? found
    : null;
}

/** The function constructor that `e` denotes, through definitions and through calls with primes; null for all else. */
function constructorOf(cx: Context, e: Expr): Constructor | null {
  if (e.kind === "function") return { expr: e, env: cx.env };
  if (e.kind === "apply" && e.arguments.length === 0) {
    const { body, recursive } = cx.machine.program.definitions[e.definition];
    return recursive ? null : constructorOf(derive(cx, { env: null }), body);
  }
  if (e.kind === "apply") {
    const inside = leadsTo(cx, e, mentionsPrime) ? unfold({ cx, expr: e }) : null;
    return inside && constructorOf(inside.cx, inside.expr);
  }
  if (e.kind !== "local") return null;
  const binding = lookup(cx.env, e.id, e.name);
  if (binding.kind === "lazy-function") return { expr: binding.expr, env: binding.env };
  return binding.kind === "thunk" ? constructorOf(derive(cx, { env: binding.env }), binding.expr) : null;
}
