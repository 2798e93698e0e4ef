// Lets an analysis of the symbolic evaluator recognize an expression however the spec has factored it. Lowering has
// turned instances, their substitutions and overrides into definitions, so these need no case of their own.
import { freeLocals } from "../../src/core/ir/free-locals.ts";
import type { Expr, LocalId, Program } from "../../src/core/ir/ir.ts";
import { type Context, derive } from "./context.ts";
import { type Binding, type Environment, bind, bindArguments, bindDefinitions, lookup } from "./environment.ts";

/** An expression, with the context in which its locals have their meaning. */
export interface Scoped {
  readonly cx: Context;
  readonly expr: Expr;
}

/** Returns the expression that `e` stands for, through operators, parameters and LET; a recursive operator stays. It
 *  evaluates nothing, and the result has the value and the errors of `e`.
 *
 *  Not for the rules in which TLC itself goes by the text, such as the left side of an assignment. */
export function seeThrough(cx: Context, e: Expr): Scoped {
  let found: Scoped = { cx, expr: e };
  for (let next = unfold(found); next !== null; next = unfold(found)) found = next;
  return found;
}

/** One step of `seeThrough`; null if there is none. */
export function unfold({ cx, expr: e }: Scoped): Scoped | null {
  if (cx.depth > cx.machine.limits.recursion) return null; // a name may stand for itself
  const inside = (env: Environment | null, expr: Expr): Scoped => ({
    cx: derive(cx, { env, depth: cx.depth + 1 }),
    expr,
  });
  switch (e.kind) {
    case "let":
      return { cx: derive(cx, { env: bindDefinitions(cx.env, e.definitions, cx) }), expr: e.body };
    case "apply": {
      const { parameters, body, recursive } = cx.machine.program.definitions[e.definition];
      return recursive ? null : inside(bindArguments(null, parameters, e.arguments, cx.env, cx), body);
    }
    case "local":
    case "apply-local": {
      const binding = lookup(cx.env, e.id, e.name);
      if (binding.kind === "thunk") return inside(binding.env, binding.expr);
      if (binding.kind !== "closure" || binding.recursive) return null;
      const args = e.kind === "local" ? [] : e.arguments;
      return inside(bindArguments(binding.env, binding.parameters, args, cx.env, cx), binding.body);
    }
    default:
      return null;
  }
}

/** Returns the operands if `e` stands for an application of this built-in operator, else null. */
export function operandsOf({ cx, expr: e }: Scoped, operator: string): readonly Scoped[] | null {
  const { cx: inside, expr } = seeThrough(cx, e);
  if (expr.kind !== "builtin" || expr.operator !== operator) return null;
  return expr.arguments.flatMap((operand) => (operand.kind === "lambda" ? [] : [{ cx: inside, expr: operand }]));
}

/** Returns the conjuncts that `e` stands for, from left to right. */
export function conjunctsOf({ cx, expr: e }: Scoped): readonly Scoped[] {
  const seen = seeThrough(cx, e);
  return seen.expr.kind === "and" ? seen.expr.items.flatMap((expr) => conjunctsOf({ cx: seen.cx, expr })) : [seen];
}

/** Whether `test` holds of `e`, or of an expression that one of its locals stands for. `isSought` may accept the
 *  binding of a local instead. */
export function leadsTo(
  cx: Context,
  e: Expr,
  test: (program: Program, e: Expr) => boolean,
  isSought: (binding: Binding) => boolean = () => false,
): boolean {
  const { program } = cx.machine;
  const seen = new Set<Binding>(); // not expressions: a recursion binds its parameters to one text again and again
  const search = (expr: Expr, env: Environment | null): boolean => {
    if (test(program, expr)) return true;
    for (const id of freeLocals(expr).keys()) {
      const binding = boundTo(id, env);
      if (binding === null || seen.has(binding)) continue;
      if (isSought(binding)) return true;
      if (binding.kind === "value") continue;
      seen.add(binding);
      if (search(binding.kind === "closure" ? binding.body : binding.expr, binding.env)) return true;
    }
    return false;
  };
  return search(e, cx.env);
}

/** Null for a local without a binding yet, such as the parameter of a closure. */
function boundTo(id: LocalId, env: Environment | null): Binding | null {
  for (let b = env; b !== null; b = b.parent) if (b.id === id) return b.binding;
  return null;
}

/** The body of a binder, for an analysis that runs before its variables have values. */
export interface OpenBody extends Scoped {
  /** Whether an expression within the body stands for the bound variable. */
  readonly isVariable: (e: Scoped) => boolean;
  /** Whether it reads a local that has no value yet. If so, it must not be evaluated. */
  readonly isOpen: (e: Scoped) => boolean;
}

/** Binds `variable`, and every other local of `body` that `cx` lacks, to a marker. */
export function openBody(cx: Context, variable: LocalId, body: Expr): OpenBody {
  const own: Binding = { kind: "value", value: cx.m.noValue };
  const other: Binding = { ...own };
  let env = bind(cx.env, variable, own);
  for (const id of freeLocals(body).keys()) if (boundTo(id, env) === null) env = bind(env, id, other);
  return {
    cx: derive(cx, { env }),
    expr: body,
    isVariable: (e) => {
      const seen = seeThrough(e.cx, e.expr);
      return seen.expr.kind === "local" && boundTo(seen.expr.id, seen.cx.env) === own;
    },
    isOpen: (e) =>
      leadsTo(
        e.cx,
        e.expr,
        () => false,
        (binding) => binding === own || binding === other,
      ),
  };
}
