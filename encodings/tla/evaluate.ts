import { spend, ticks } from "../../src/runtime/index.ts";
import { InternalError, absurd } from "../../src/base/invariant.ts";
import type { Span } from "../../src/base/span.ts";
import { isPredicate } from "../../src/core/ir/builtins.ts";
import type { Scoped } from "./see-through.ts";
import { doubt } from "./actions/first-choice.ts";
import { freeLocals } from "../../src/core/ir/free-locals.ts";
import type { Expr } from "../../src/core/ir/ir.ts";
import { modelValueHint } from "../../src/core/ir/model-value-entry.ts";
import { FALSE, TRUE, type Term, not } from "../../src/solver/term/term-table.ts";
import { evaluateFunction, evaluateSelect } from "./operators/application.ts";
import { operators } from "./operators/builtins.ts";
import { visitBranches } from "./operators/branches.ts";
import { chooseWhere } from "./operators/choose.ts";
import {
  type Context,
  type Failure,
  Unsupported,
  derive,
  fail,
  inOrder,
  isUnsupported,
  locate,
  under,
} from "./context.ts";
import type { Value } from "../../src/core/value/value.ts";
import { bind, bindDefinitions } from "./environment.ts";
import { enabled } from "./actions/enabled.ts";
import { equal } from "./values/equal.ts";
import { evaluateFilter } from "./operators/filter.ts";
import { elementsOf, setOfCells } from "./values/expand.ts";
import { except } from "./operators/functions.ts";
import { isInfinite } from "./values/infinite.ts";
import { mergeAll } from "./values/merge.ts";
import { onParts } from "./values/on-parts.ts";
import { partsOf } from "./values/parts.ts";
import { predicates } from "./operators/predicates.ts";
import { evaluateQuantifier } from "./operators/quantifier.ts";
import { requireSet } from "./operators/sets.ts";
import type { FunctionCell, Guarded, Sym } from "./values/sym.ts";
import { applyDefinition } from "./apply-definition.ts";
import { applyLocal, readLocal, readReplaced, readVariable } from "./names.ts";
import { bindVariable, forEachBinding } from "./bindings.ts";
import { freeCondition, freeValue } from "./free-choice.ts";
import { anyDefined } from "./undefined-values.ts";
import { chooseInInterval } from "./operators/choose-in-interval.ts";
import { inspectStrings } from "./actions/fresh-strings.ts";

/** The guarded value of `e`. Where TLC would stop with an error, a failure is noted in `cx.failures` and the value is
 *  arbitrary. */
export function evaluate(cx: Context, e: Expr): Sym {
  spend(ticks.symbolicExpr);
  const { profiler, active, isOverdue } = cx.machine;
  if (isOverdue?.() === true) throw overdue(e);
  const before = cx.failures.length;
  active.push(e);
  try {
    const value = profiler === null || isAtom(e) ? valueOf(cx, e) : profiler.measure(e, () => valueOf(cx, e));
    return mayChoose(cx, before) ? freeValue(cx, before, e, value) : value;
  } catch (error) {
    return cx.m.ground(constantInstead(cx, e, before, error));
  } finally {
    active.pop();
  }
}

const overdue = ({ span }: Expr): Unsupported =>
  new Unsupported("a time limit or an interruption ended this evaluation", span);

/** The value of a constant expression that cannot be evaluated here, without the failures that were noted since there were
 *  `before` of them; throws `error` again where there is none. */
function constantInstead(cx: Context, e: Expr, before: number, error: unknown): Value {
  if (!isUnsupported(error)) throw error;
  locate(error, e.span);
  const value = givenValue(cx, e);
  if (value === null) throw error;
  cx.failures.length = before;
  return value;
}

/** The value of a constant expression by another evaluator, who chooses by the order of values. */
function givenValue(cx: Context, e: Expr): Value | null {
  const value = cx.machine.constantValue(e);
  const changed = value === null ? [] : cx.machine.exchanges.filter((exchange) => exchange.changes(value));
  doubt(cx, changed, TRUE);
  if (value !== null) inspectStrings(cx, e.span); // it may have computed some
  return value;
}

const mayChoose = (cx: Context, before: number): boolean =>
  cx.machine.freeChoices !== null && cx.failures.length > before;

/** Too small for a profile; what a name stands for is in it. */
const isAtom = (e: Expr): boolean => e.kind === "literal" || e.kind === "variable" || e.kind === "local";

function valueOf(cx: Context, e: Expr): Sym {
  const { m } = cx;
  switch (e.kind) {
    case "literal":
      return m.ground(e.value);
    case "variable":
      return readVariable(cx, e);
    case "replaced":
      return readReplaced(cx, e);
    case "local":
      return readLocal(cx, e);
    case "apply":
      return applyDefinition(cx, e);
    case "apply-local":
      return applyLocal(cx, e);
    case "builtin":
      return isPredicate(e.operator) ? m.bool(predicates[e.operator](cx, e)) : operators[e.operator](cx, e);
    case "and":
    case "or":
    case "forall":
    case "exists":
    case "unchanged":
    case "enabled":
    case "box-action":
    case "angle-action":
      return m.bool(evaluateBool(cx, e));
    case "choose":
      return evaluateChoose(cx, e);
    case "set":
      return setOfCells(
        cx,
        e.elements.map((x) => ({ guard: TRUE, value: evaluate(cx, x) })),
        e.span,
      );
    case "filter":
      return evaluateFilter(cx, e);
    case "map":
      return setOfCells(cx, imageCells(cx, e), e.span);
    case "function":
      return evaluateFunction(cx, e);
    case "record":
      return composite(
        cx,
        e.fields.map((f) => ({ key: m.ground(f.name), guard: TRUE, value: evaluate(cx, f.value) })),
      );
    case "record-set": {
      const named = (sets: readonly Sym[]): Sym =>
        m.lazy({ kind: "records", fields: sets.map((set, i) => ({ name: e.fields[i].name, set })) });
      return onParts(
        cx,
        e.fields.map((f) => evaluateFactor(cx, f.value)),
        (_, sets) => named(sets),
      );
    }
    case "tuple":
      return composite(
        cx,
        e.elements.map((x, i) => ({ key: m.ground(i + 1), guard: TRUE, value: evaluate(cx, x) })),
        true,
      );
    case "product":
      return onParts(
        cx,
        e.factors.map((f) => evaluateFactor(cx, f)),
        (_, factors) => m.lazy({ kind: "product", factors }),
      );
    case "select":
      return evaluateSelect(cx, e);
    case "except":
      return evaluateExcept(cx, e);
    case "if":
    case "case":
      return evaluateBranches(cx, e);
    case "let":
      return evaluate(derive(cx, { env: bindDefinitions(cx.env, e.definitions, cx) }), e.body);
    case "prime":
      return evaluate(primed(cx, e.span), e.body);
    case "unbounded":
      throw new Unsupported("an unbounded quantifier cannot be evaluated", e.span);
    case "temporal":
      throw new Unsupported("a temporal formula cannot be evaluated in a state", e.span);
    default:
      return absurd(e);
  }
}

/** Returns the elements of `{e : x \in S}`, without comparing them. */
export function imageCells(cx: Context, e: Extract<Expr, { kind: "map" }>): readonly Guarded<Sym>[] {
  const cells: Guarded<Sym>[] = [];
  forEachBinding(cx, e.bindings, TRUE, (inside, guard) => cells.push({ guard, value: evaluate(inside, e.body) }));
  return cells;
}

/** A record or a tuple; see NOTE(no value). */
const composite = ({ m }: Context, cells: readonly FunctionCell[], isTuple = false): Sym =>
  cells.some(({ value }) => value === m.noValue) ? m.noValue : m.function(cells, isTuple);

/** Evaluates an operand of a lazy set or function. A value that is not a set is a failure, even if no later operator
 *  uses the operand. */
export function evaluateSet(cx: Context, e: Expr): Sym {
  const value = evaluate(cx, e);
  requireSet(cx, value, e.span);
  return value;
}

/** Evaluates a factor of a set of records or tuples. `{x}` keeps one cell, so that the possible values of x do not
 *  multiply those of the other factors. */
function evaluateFactor(cx: Context, e: Expr): Sym {
  if (e.kind !== "set" || e.elements.length !== 1) return evaluateSet(cx, e);
  const cell = { guard: TRUE, value: evaluate(cx, e.elements[0]) };
  return cell.value.kind === "choice" ? cx.m.set([cell]) : setOfCells(cx, [cell], e.span);
}

/** The condition under which `e` is TRUE; a value that is not a boolean is a failure. */
export function evaluateBool(cx: Context, e: Expr): Term {
  const { profiler, active, isOverdue } = cx.machine;
  if (isOverdue?.() === true) throw overdue(e);
  const before = cx.failures.length;
  active.push(e);
  try {
    const t = profiler === null || isAtom(e) ? conditionOf(cx, e) : profiler.measure(e, () => conditionOf(cx, e));
    return mayChoose(cx, before) ? freeCondition(cx, before, t) : t;
  } catch (error) {
    return truth(cx, cx.m.ground(constantInstead(cx, e, before, error)), e.span);
  } finally {
    active.pop();
  }
}

function conditionOf(cx: Context, e: Expr): Term {
  const { terms } = cx.m;
  switch (e.kind) {
    case "and":
    case "or":
      return evaluateJunction(cx, e.items, e.kind === "and");
    case "forall":
    case "exists":
      return evaluateQuantifier(cx, e);
    case "builtin":
      return isPredicate(e.operator) ? predicates[e.operator](cx, e) : truth(cx, operators[e.operator](cx, e), e.span);
    case "unchanged":
      return unchanged(cx, e.body, e.span);
    case "box-action": {
      const taken = evaluateBool(cx, e.action);
      const inside = under(cx, not(taken));
      return inside === null ? TRUE : terms.or(taken, unchanged(inside, e.subscript, e.span));
    }
    case "angle-action": {
      const taken = evaluateBool(cx, e.action);
      const inside = under(cx, taken);
      return inside === null ? FALSE : terms.and(taken, not(unchanged(inside, e.subscript, e.span)));
    }
    case "enabled":
      return enabled(cx, e.body);
    case "if":
    case "case": {
      const parts: { readonly taken: Term; readonly truth: Term }[] = [];
      visitBranches(cx, e, (taken, inside, body) => parts.push({ taken, truth: evaluateBool(inside, body) }));
      const last = parts.pop();
      return last === undefined
        ? FALSE
        : parts.reduceRight((rest, { taken, truth }) => terms.ite(taken, truth, rest), last.truth);
    }
    case "let":
      return evaluateBool(derive(cx, { env: bindDefinitions(cx.env, e.definitions, cx) }), e.body);
    case "prime":
      return evaluateBool(primed(cx, e.span), e.body);
    default:
      return truth(cx, evaluate(cx, e), e.span);
  }
}

/** When `s` is TRUE. */
export function truth(cx: Context, s: Sym, span: Span): Term {
  if (s.kind === "bool") return s.term;
  if (s === cx.m.noValue) return FALSE;
  const found: Term[] = [];
  for (const p of partsOf(s)) {
    if (p.value.kind === "bool") found.push(cx.m.terms.and(p.guard, p.value.term));
    else if (p.value.kind === "ground" && typeof p.value.value === "boolean")
      found.push(p.value.value ? p.guard : FALSE);
    else if (p.value.kind === "choice") {
      for (const a of p.value.alternatives) {
        const guard = cx.m.terms.and(p.guard, a.guard);
        if (typeof a.value.value !== "boolean") fail(cx, guard, "kind", span);
        else if (a.value.value) found.push(guard);
      }
    } else fail(cx, p.guard, "kind", span);
  }
  return cx.m.terms.any(found);
}

/** The context in which the next state is the current one. */
export function primed(cx: Context, span: Span): Context {
  if (cx.next === null) throw new InternalError("a primed expression is evaluated with a next state", span);
  return derive(cx, { state: cx.next, next: null, level: null });
}

export function evaluateJunction(cx: Context, items: readonly Expr[], conjunction: boolean): Term {
  const { terms } = cx.m;
  if (cx.machine.program.skipsUndefined === true) {
    const signed = (t: Term): Term => (conjunction ? not(t) : t);
    const operands = items.map((item) => (inside: Context) => signed(evaluateBool(inside, item)));
    return signed(anyDefined(cx, operands));
  }
  const parts: Term[] = [];
  let inside: Context | null = cx;
  for (const item of items) {
    const t: Term = evaluateBool(inside, item);
    parts.push(t);
    inside = under(inside, conjunction ? t : not(t));
    if (inside === null) break;
  }
  return conjunction ? terms.all(parts) : terms.any(parts);
}

/** e' = e. A tuple is compared by component, up to the first that differs; as in TLC, all of them are evaluated. */
export function unchanged(cx: Context, e: Expr, span: Span): Term {
  const pairs = componentsOf(cx, e).map((x) => [evaluate(primed(x.cx, span), x.expr), evaluate(x.cx, x.expr)]);
  return inOrder(cx, pairs, ([after, before]) => equal(cx, after, before, span));
}

/** Flattens nested tuples, and the names of tuples. */
function componentsOf(cx: Context, e: Expr): readonly Scoped[] {
  if (e.kind === "tuple") return e.elements.flatMap((x) => componentsOf(cx, x));
  if (e.kind === "apply" && e.arguments.length === 0) {
    const { body, parameters } = cx.machine.program.definitions[e.definition];
    if (body.kind === "tuple" && parameters.length === 0) return componentsOf(derive(cx, { env: null }), body);
  }
  return [{ cx, expr: e }];
}

function evaluateChoose(cx: Context, e: Extract<Expr, { kind: "choose" }>): Sym {
  if (e.set === null) {
    const hint = modelValueHint(e.span, cx.machine.program) ?? "bound the variable with a set";
    throw new Unsupported(`an unbounded CHOOSE cannot be evaluated; ${hint}`, e.span);
  }
  const { variable, set, body } = e;
  const from = evaluate(cx, set);
  const holds = (inside: Context, x: Sym): Term => evaluateBool(bindVariable(inside, variable, x, set.span), body);
  if (from.kind === "lazy" && from.set.kind === "powerset" && !isInfinite(from) && takesEmptySet(cx, holds))
    return cx.m.set([]);
  const least = chooseInInterval(cx, e, from);
  if (least !== null) return least;
  const cells = elementsOf(cx, from, set.span);
  const known = cells.length > fewCandidates ? givenValue(cx, e) : null;
  return known === null ? chooseWhere(cx, cells, e.span, holds) : cx.m.ground(known);
}

/** A CHOOSE among so many is evaluated here also where it is constant: a second witness. */
const fewCandidates = 64;

/** Does the predicate hold of the empty set, whatever the state? It is the first of all subsets: the others need not be
 *  listed. */
function takesEmptySet(cx: Context, holds: (inside: Context, x: Sym) => Term): boolean {
  const failures: Failure[] = [];
  return holds(derive(cx, { failures }), cx.m.set([])) === TRUE && failures.length === 0;
}

function evaluateExcept(cx: Context, e: Extract<Expr, { kind: "except" }>): Sym {
  let result = evaluate(cx, e.base);
  for (const update of e.updates) {
    const path = update.path.map((p) => evaluate(cx, p));
    const hits: Term[] = [];
    result = except(cx, result, path, update.span, {
      usesOld: freeLocals(update.value).has(update.at),
      value: (inside, old) => {
        hits.push(inside.path.term);
        return evaluate(derive(inside, { env: bind(cx.env, update.at, { kind: "value", value: old }) }), update.value);
      },
    });
    if (cx.machine.mayWarn(update.span)) fail(cx, not(cx.m.terms.any(hits)), "except", update.span);
  }
  return result;
}

function evaluateBranches(cx: Context, e: Extract<Expr, { kind: "if" | "case" }>): Sym {
  const parts: Guarded<Sym>[] = [];
  visitBranches(cx, e, (guard, inside, body) => parts.push({ guard, value: evaluate(inside, body) }));
  return parts.length === 0 ? cx.m.noValue : mergeAll(cx.m, parts);
}
