// The symbolic evaluation of names: variables, bound variables, parameters and LET definitions. Parameters and LET
// definitions are thunks, which are evaluated on first use and memoized. Where a failure (a guarded evaluation error)
// is recorded, the returned value is irrelevant; see NOTE(no value).
import { InternalError } from "../../src/base/invariant.ts";
import type { Span } from "../../src/base/span.ts";
import type { Argument, Definition, Expr } from "../../src/core/ir/ir.ts";
import { FALSE, TRUE, type Term, not } from "../../src/solver/term/term-table.ts";
import {
  type Computed,
  type Context,
  type Failure,
  cutsAlike,
  derive,
  fail,
  joinFailures,
  onlyWhere,
  possible,
  serves,
  tooDeep,
} from "./context.ts";
import {
  type Closure,
  type Environment,
  type Thunk,
  type ThunkMemo,
  bindArguments,
  bindValues,
  lookup,
} from "./environment.ts";
import { pointwise } from "./operators/pointwise.ts";
import { reachesRecursion, unknownPlace } from "./static.ts";
import type { Sym } from "./values/sym.ts";
import { evaluate } from "./evaluate.ts";

/** Reads a variable of an instance. In the state that ENABLED is building it has its own value; elsewhere it is the
 *  expression substituted for it. */
export function readReplaced(cx: Context, e: Extract<Expr, { kind: "replaced" }>): Sym {
  const index = unknownPlace(cx.machine.program, e);
  if (cx.state === null || cx.state.length <= index) return evaluate(cx, e.current);
  const value = cx.state[index];
  if (value !== null) return value;
  fail(cx, TRUE, "unassigned", e.span);
  return cx.m.noValue;
}

/** Reads a state variable. Reading it before it is assigned is a failure. */
export function readVariable(cx: Context, e: Extract<Expr, { kind: "variable" }>): Sym {
  if (cx.state === null) throw new InternalError("a variable is read in a state", e.span);
  const value = cx.state[e.variable];
  if (value !== null) return value;
  fail(cx, TRUE, "unassigned", e.span);
  return cx.m.noValue;
}

/** Reads a bound variable, a parameter or a LET definition without parameters. */
export function readLocal(cx: Context, e: Extract<Expr, { kind: "local" }>): Sym {
  const binding = lookup(cx.env, e.id, e.name);
  switch (binding.kind) {
    case "value":
      return binding.value;
    case "thunk":
      return force(cx, binding, e.span);
    case "closure":
      return applyClosure(cx, binding, [], e.span);
    case "lazy-function":
      return pointwise(cx, binding);
  }
}

/** Returns the value of a thunk in the current state. It is computed under the path on which it was created, so that
 *  all uses can share it. An expression that reaches a recursive operator is computed under the path of the use
 *  instead, because that path may end the recursion.
 *
 *  TLC caches the result of the first use. So a thunk that was first used as the function of an application keeps that
 *  lazier form, and its deferred errors are not raised later; see NOTE(applied). Only the first use counts, since a
 *  guard may be evaluated twice with the same thunks: as one test, and then branch by branch.
 *
 *  A lazy use hides no error if it is in a loop that the thunk is outside of. The encoding visits elements in another
 *  order than TLC, and also those that TLC skips; and a permutation changes TLC's order. The replay decides whether
 *  such an error is real. */
function force(use: Context, thunk: Thunk, span: Span): Sym {
  // Under a limit, recursion counts from where the thunk was made, which no memo can change: NOTE(recursion limit).
  const cx = use.machine.limits.unfoldings === Infinity ? use : derive(use, { unfoldings: thunk.unfoldings });
  const recursive = reachesRecursion(cx.machine.program, thunk.expr);
  const path = recursive ? cx.path : thunk.path;
  let usable: ThunkMemo | null = null;
  let otherForm: ThunkMemo | null = null;
  for (const memo of thunk.memo) {
    if (memo.state !== cx.state || memo.next !== cx.next || (recursive && memo.path !== path)) continue;
    if (!cutsAlike(cx, memo.computed)) continue;
    if (serves(cx, memo.computed)) usable = memo;
    else otherForm = memo;
  }
  if (usable === null) {
    const caller = { path: cx.path, caller: cx.caller };
    const inside = derive(cx, { env: thunk.env, path, depth: cx.depth + 1, caller });
    usable = { state: cx.state, next: cx.next, path, computed: compute(inside, thunk.expr, span), usedFirst: FALSE };
    thunk.memo.push(usable);
  }
  const { computed } = usable;
  // where undefined branches are skipped, evaluation continues after an eager use has failed and cached nothing
  const counts = cx.applied ? cx.iteration === thunk.iteration : cx.machine.program.skipsUndefined !== true;
  if (!computed.anywhere && counts) {
    const isFirst = cx.m.terms.and(conditionOf(cx), not(otherForm?.usedFirst ?? FALSE));
    usable.usedFirst = cx.m.terms.or(usable.usedFirst, isFirst);
  }
  if (cx.applied || otherForm === null) return used(cx, computed);
  const failureCount = cx.failures.length;
  used(cx, computed);
  onlyWhere(cx, failureCount, not(otherForm.usedFirst));
  return otherForm.computed.value;
}

/** Returns the condition under which `cx` is evaluated: its own path and those of all its callers. */
function conditionOf(cx: Context): Term {
  const conditions = [cx.path.term];
  for (let c = cx.caller; c !== null; c = c.caller) conditions.push(c.path.term);
  return cx.m.terms.all(conditions);
}

/** Evaluates `e` for a memo. Its failures are returned with the value instead of being recorded; `used` records
 *  them. */
export function compute(cx: Context, e: Expr, span: Span, evaluateBy = evaluate): Computed {
  const { applied, unfoldings } = cx;
  if (!mayDescend(cx, span)) return { value: cx.m.noValue, failures: [], anywhere: true, applied, unfoldings };
  const failures: Failure[] = [];
  const { unmade } = cx.m;
  const value = evaluateBy(derive(cx, { failures }), e);
  const anywhere = cx.m.unmade === unmade;
  return { value, failures: joinFailures(cx.m.terms, failures), anywhere, applied, unfoldings };
}

/** Returns a computed value, and records its failures at this use. */
export function used(cx: Context, computed: Computed): Sym {
  if (!computed.anywhere) cx.m.unmade++;
  for (const { guard, kind, span } of computed.failures) fail(cx, guard, kind, span);
  return computed.value;
}

/** Whether evaluation may go one application deeper. False means that no behaviour gets here, so any value is correct.
 *  Feasibility is queried only in deep recursion, which may never end on an infeasible path: for example, when a number
 *  that is never negative is halved until it is zero. */
function mayDescend(cx: Context, span: Span): boolean {
  if (cx.depth > cx.machine.limits.recursion) throw tooDeep(cx, span);
  // a query is costly, so only every eighth level from depth 32 on makes one
  return cx.depth < 32 || cx.depth % 8 !== 0 || possible(cx);
}

/** Returns the context of an operator's body, with `env` for its parameters. Returns null if no behaviour gets here, or
 *  after recording a failure because no `Context.unfoldings` are left. Any value is correct then. */
export function enter(
  cx: Context,
  { recursive }: Pick<Definition, "recursive">,
  env: Environment | null,
  span: Span,
): Context | null {
  if (!mayDescend(cx, span)) return null;
  const inside = derive(cx, { env, depth: cx.depth + 1 });
  if (!recursive) return inside;
  if (!possible(cx)) return null;
  if (cx.unfoldings > 0) return derive(inside, { unfoldings: cx.unfoldings - 1 });
  fail(cx, TRUE, "endless", span);
  return null;
}

/** Applies a LET definition with parameters, or an operator that was passed as an argument. */
export function applyLocal(cx: Context, e: Extract<Expr, { kind: "apply-local" }>): Sym {
  const binding = lookup(cx.env, e.id, e.name);
  if (binding.kind !== "closure") throw new InternalError(`'${e.name}' is an operator`, e.span);
  return applyClosure(cx, binding, e.arguments, e.span);
}

function applyClosure(cx: Context, closure: Closure, args: readonly Argument[], span: Span): Sym {
  const env = bindArguments(closure.env, closure.parameters, args, cx.env, cx);
  const inside = enter(cx, closure, env, span);
  return inside === null ? cx.m.noValue : evaluate(inside, closure.body);
}

/** Calls an operator that was passed as an argument (a lambda after lowering) with values. */
export function callOperator(cx: Context, operator: Argument, values: readonly Sym[]): Sym {
  if (operator.kind !== "lambda") throw new InternalError("an operator was expected", operator.span);
  const env = bindValues(cx.env, operator.parameters, values);
  return evaluate(derive(cx, { env, iteration: env, depth: cx.depth + 1 }), operator.body);
}
