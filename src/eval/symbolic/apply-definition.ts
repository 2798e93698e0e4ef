import type { Span } from "../../base/span.ts";
import type { Argument, Definition, Expr } from "../../core/ir/ir.ts";
import {
  type Computed,
  type Context,
  type Failure,
  fewUnfoldings,
  isUnsupported,
  serves,
  unfoldingsIn,
} from "./context.ts";
import { bindArguments, bindValues, hasValue, lookup } from "./environment.ts";
import { evaluate } from "./evaluate.ts";
import { compute, enter, used } from "./names.ts";
import { emptyPath } from "./path.ts";
import { reachesEnabled, readsRegisters } from "./static.ts";
import type { Sym } from "./sym.ts";

/** Applies an operator. NOTE(shared): it is evaluated once for the same arguments in one state, without a path
 *  condition, so that all uses share one formula. Precondition: the value depends only on the argument values and the
 *  current state. `isShareable` excludes primes, TLCGet and parameters under ENABLED; `isPlainRead` lists the allowed
 *  arguments. Anything else is evaluated per use. */
export function applyDefinition(cx: Context, e: Extract<Expr, { kind: "apply" }>): Sym {
  const definition = cx.machine.program.definitions[e.definition];
  const computed = isShareable(cx, definition) ? sharedOrNull(cx, definition, e) : null;
  if (computed !== null) return used(cx, computed);
  const env = bindArguments(null, definition.parameters, e.arguments, cx.env, cx);
  const inside = enter(cx, definition, env, e.span);
  return inside === null ? cx.m.ground(false) : evaluate(inside, definition.body);
}

const isShareable = ({ machine, state }: Context, definition: Definition): boolean =>
  definition.level <= (state === null ? 0 : 1) &&
  (definition.parameters.length === 0 ? !definition.recursive : !reachesEnabled(machine.program, definition.body)) &&
  !machine.unshared.has(definition) &&
  !readsRegisters(machine.program, definition.body);

/** Returns the values of the arguments; null if one is not known yet, or if reading it can fail. Under a recursion
 *  limit an argument must not recurse either, since evaluating it at each use would start at another depth. See
 *  NOTE(recursion limit). */
function valuesOf(cx: Context, args: readonly Argument[]): readonly Sym[] | null {
  const values: Sym[] = [];
  const unfoldings = cx.machine.limits.unfoldings === Infinity ? cx.unfoldings : 0;
  for (const a of args) {
    if (a.kind === "lambda" || !isPlainRead(cx, a)) return null;
    const failures: Failure[] = [];
    values.push(evaluate({ ...cx, failures, unfoldings }, a));
    if (failures.length > 0) return null;
  }
  return values;
}

function isPlainRead(cx: Context, e: Expr): boolean {
  if (e.kind === "local") return hasValue(lookup(cx.env, e.id, e.name));
  if (e.kind === "select") return isPlainRead(cx, e.function) && isPlainRead(cx, e.argument);
  // a constant operator ignores a variable that is passed to it
  return e.kind === "literal" || (e.kind === "variable" && cx.state !== null);
}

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

function shared(cx: Context, definition: Definition, values: readonly Sym[], span: Span): Computed | null {
  const { machine } = cx;
  const state = definition.level === 0 ? null : cx.state;
  const known = state === null ? machine.constants : machine.knownIn(state);
  let key = `${definition.id}`;
  for (const { id } of values) key += ` ${id}`;
  const all = known.get(key) ?? [];
  const nested = definition.recursive ? 1 : 0;
  if (cx.unfoldings < nested) return null;
  const isNamed = values.length === 0;
  const unfoldings = isNamed ? unfoldingsIn(machine, state) : Math.min(cx.unfoldings, fewUnfoldings) - nested;
  const before = all.find((c) => serves({ machine, applied: cx.applied, unfoldings }, c));
  if (before !== undefined) return before;
  const inside = {
    ...cx,
    env: bindValues(null, definition.parameters, values),
    state,
    next: null,
    path: emptyPath,
    depth: cx.depth + 1,
    caller: null,
    unfoldings,
  };
  const computed = compute(inside, definition.body, span);
  if (isNamed || computed.failures.every((f) => f.kind !== "endless")) known.set(key, [...all, computed]);
  else if (cx.unfoldings >= fewUnfoldings) {
    machine.unshared.add(definition);
    return null;
  }
  return computed;
}
