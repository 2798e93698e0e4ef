// The symbolic evaluation of an application of a defined operator, with memoization.
import type { Span } from "../../src/base/span.ts";
import type { Argument, Definition, Expr } from "../../src/core/ir/ir.ts";
import { foldInstead, sumInstead } from "./apply-fold.ts";
import {
  type Computed,
  type Context,
  type Failure,
  type Known,
  derive,
  fewUnfoldings,
  isUnsupported,
  serves,
  unfoldingsIn,
} from "./context.ts";
import { bindArguments, bindValues, lookup } from "./environment.ts";
import { evaluate } from "./evaluate.ts";
import { compute, enter, readVariable, used } from "./names.ts";
import { apply } from "./operators/functions.ts";
import { emptyPath } from "./path.ts";
import { type Scoped, unfold } from "./see-through.ts";
import { reachesEnabled, readsRegisters } from "./static.ts";
import type { Sym } from "./values/sym.ts";

/** Applies an operator.
 *
 *  NOTE(shared): it is evaluated once for the same arguments in one state, without a path condition, so that all uses
 *  share one formula. Precondition: the value depends only on the argument values and the current state. `isShareable`
 *  excludes primes, TLCGet and parameters under ENABLED; `read` lists the allowed arguments. Anything else is
 *  evaluated at each use. */
export function applyDefinition(cx: Context, e: Extract<Expr, { kind: "apply" }>): Sym {
  const definition = cx.machine.program.definitions[e.definition];
  const computed = isShareable(cx, definition) ? sharedOrNull(cx, definition, e) : null;
  if (computed !== null) return used(cx, computed);
  const env = bindArguments(null, definition.parameters, e.arguments, cx.env, cx);
  const inside = enter(cx, definition, env, e.span);
  if (inside === null) return cx.m.noValue;
  return foldInstead(inside, definition, e) ?? sumInstead(inside, definition, e) ?? evaluate(inside, definition.body);
}

/** Whether the definition meets the precondition of NOTE(shared). Level 0 is constant, and level 1 reads the state. */
const isShareable = ({ machine, state }: Context, definition: Definition): boolean =>
  definition.level <= (state === null ? 0 : 1) &&
  (definition.parameters.length === 0 ? !definition.recursive : !reachesEnabled(machine.program, definition.body)) &&
  !machine.unshared.has(definition) &&
  !readsRegisters(machine.program, definition.body);

/** Returns the values of the arguments; null if one is not known yet, or if reading it can fail. Under a recursion
 *  limit an argument must not recurse either, since evaluating it at each use would start at another depth. See
 *  NOTE(recursion limit). */
export function valuesOf(cx: Context, args: readonly Argument[]): readonly Sym[] | null {
  const values: Sym[] = [];
  const unfoldings = cx.machine.limits.unfoldings === Infinity ? cx.unfoldings : 0;
  for (const argument of args) {
    const failures: Failure[] = [];
    const value =
      argument.kind === "lambda" ? null : read({ cx: derive(cx, { failures, unfoldings }), expr: argument });
    if (value === null || failures.length > 0) return null;
    values.push(value);
  }
  return values;
}

/** Returns the value of an expression that only reads one: a literal, a variable, a name whose value is known, or an
 *  application of one to another. Null for all else, since the operator may never evaluate its argument. */
function read(written: Scoped): Sym | null {
  for (let e: Scoped | null = written; e !== null; e = unfold(e)) {
    const { cx, expr } = e;
    if (expr.kind === "literal") return cx.m.ground(expr.value);
    // a constant operator ignores a variable that is passed to it
    if (expr.kind === "variable") return cx.state === null ? null : readVariable(cx, expr);
    if (expr.kind === "select") {
      const f = read({ cx, expr: expr.function });
      const x = f === null || isRecursiveFunction(f) ? null : read({ cx, expr: expr.argument });
      return f === null || x === null ? null : apply(cx, f, x, expr.span);
    }
    const binding = expr.kind === "local" ? lookup(cx.env, expr.id, expr.name) : null;
    if (binding?.kind === "value") return binding.value;
    const known = memoized(e);
    if (known !== undefined) return used(cx, known);
  }
  return null;
}

const isRecursiveFunction = (f: Sym): boolean =>
  f.kind === "pointwise" && f.form.kind === "computed" && f.form.f.expr.self !== null;

/** Returns the value that a name already has in this state, if it serves every use. Under a recursion limit there is
 *  none: whether a call is shared changes its depth, which must not depend on earlier evaluations. */
function memoized({ cx, expr: e }: Scoped): Computed | undefined {
  const { machine } = cx;
  if (machine.limits.unfoldings !== Infinity) return undefined;
  const servesAll = (computed: Computed): boolean => computed.anywhere && serves(cx, computed);
  if (e.kind === "apply" && e.arguments.length === 0) {
    const definition = machine.program.definitions[e.definition];
    return isShareable(cx, definition) ? memoOf(cx, definition).get(`${definition.id}`)?.find(servesAll) : undefined;
  }
  const thunk = e.kind === "local" ? lookup(cx.env, e.id, e.name) : null;
  if (thunk?.kind !== "thunk") return undefined;
  return thunk.memo.find(
    ({ state, next, path, computed }) =>
      state === cx.state && next === cx.next && path === thunk.path && servesAll(computed),
  )?.computed;
}

/** The memo with the values of a shareable definition in this state. */
const memoOf = ({ machine, state }: Context, { level }: Definition): Known =>
  level === 0 || state === null ? machine.constants : machine.knownIn(state);

/** Returns the shared value, or null if the operator must be evaluated under the path condition of its use. */
function sharedOrNull(cx: Context, definition: Definition, e: Extract<Expr, { kind: "apply" }>): Computed | null {
  try {
    const values = valuesOf(cx, e.arguments);
    return values === null ? null : shared(cx, definition, values, e.span);
  } catch (error) {
    if (e.arguments.length === 0 || !isUnsupported(error)) throw error;
    cx.machine.unshared.add(definition);
    return null;
  }
}

/** Returns the memoized value for these arguments, computing it if necessary. Returns null if the recursion limit is
 *  spent, or if the recursion may not end without the path condition. */
function shared(cx: Context, definition: Definition, values: readonly Sym[], span: Span): Computed | null {
  const { machine } = cx;
  const state = definition.level === 0 ? null : cx.state;
  const memo = memoOf(cx, definition);
  let key = `${definition.id}`;
  for (const { id } of values) key += ` ${id}`;
  const entries = memo.get(key) ?? [];
  const ownUnfolding = definition.recursive ? 1 : 0;
  if (cx.unfoldings < ownUnfolding) return null;
  const hasNoArguments = values.length === 0;
  const unfoldings = hasNoArguments
    ? unfoldingsIn(machine, state)
    : Math.min(cx.unfoldings, fewUnfoldings) - ownUnfolding;
  const reusable = entries.find((entry) => serves({ machine, applied: cx.applied, unfoldings }, entry));
  if (reusable !== undefined) return reusable;
  const inside = derive(cx, {
    env: bindValues(null, definition.parameters, values),
    state,
    next: null,
    path: emptyPath,
    depth: cx.depth + 1,
    caller: null,
    unfoldings,
  });
  const computed = compute(
    inside,
    definition.body,
    span,
    (own, body) => sumInstead(own, definition, null) ?? evaluate(own, body),
  );
  if (hasNoArguments || computed.failures.every((f) => f.kind !== "endless")) memo.set(key, [...entries, computed]);
  else if (cx.unfoldings >= fewUnfoldings) {
    machine.unshared.add(definition);
    return null;
  }
  return computed;
}
