import { children } from "../../../src/core/ir/children.ts";
import type { Argument, Definition, Expr, Program } from "../../../src/core/ir/ir.ts";
import { perProgram } from "../../../src/core/ir/per-program.ts";
import { TRUE, type Term, not } from "../../../src/solver/term/term-table.ts";
import { appliedBody } from "./action-select.ts";
import { visitBranches } from "../operators/branches.ts";
import { type Context, type Failure, type StateSym, Unsupported, derive, joinFailures, under } from "../context.ts";
import { type Binding, bindArguments, bindDefinitions, lookup } from "../environment.ts";
import { evaluateBool } from "../evaluate.ts";
import { enter } from "../names.ts";
import { emptyPath } from "../path.ts";
import { testOfQuantifier } from "../operators/quantifier.ts";

/** When `e` holds as a conjunct of an action that assigns nothing. TLC goes on once for each way to make an action
 *  true, also where that is a test only: it asks all disjuncts and all elements of a \E, whatever the first ones say,
 *  and meets what fails on any of them. */
export function testOfAction(cx: Context, e: Expr): Term {
  if (!branches(cx.machine.program, e)) return evaluateBool(cx, e);
  const { terms } = cx.m;
  switch (e.kind) {
    case "or":
      return terms.any(e.items.map((item) => testOfAction(cx, item)));
    case "and": {
      const parts: Term[] = [];
      let inside: Context | null = cx;
      for (const item of e.items) {
        if (inside === null) break;
        const t: Term = testOfAction(inside, item);
        parts.push(t);
        inside = under(inside, t);
      }
      return terms.all(parts);
    }
    case "forall":
    case "exists":
      return testOfQuantifier(cx, e, (inside) => testOfAction(inside, e.body));
    case "if":
    case "case": {
      const parts: Term[] = [];
      visitBranches(cx, e, (taken, inside, body) => parts.push(terms.and(taken, testOfAction(inside, body))));
      return terms.any(parts);
    }
    case "builtin":
      return testOfImplication(cx, e);
    case "let":
      return testOfAction(derive(cx, { env: bindDefinitions(cx.env, e.definitions, cx) }), e.body);
    case "apply":
      return testOfDefinition(cx, e);
    case "local":
    case "apply-local":
      return testOfLocal(cx, e);
    case "select": {
      const body = appliedBody(cx, e);
      return body === null || !branches(cx.machine.program, body.expr)
        ? evaluateBool(cx, e)
        : where(cx, body.inDomain, (inside) =>
            testOfAction(derive(inside, { env: body.env, depth: cx.depth + 1 }), body.expr),
          );
    }
    default:
      return evaluateBool(cx, e);
  }
}

/** The truth of `e` by `ask`, once all variables that it could assign have values, without a way for each disjunct; null where that would take the
 *  elements of a set that only a free choice can be made from. */
export function testOfAssigned(cx: Context, e: Expr, ask: typeof testOfAction = evaluateBool): Term | null {
  const failures: Failure[] = [];
  try {
    const test = ask(derive(cx, { failures }), e);
    if (failures.some((f) => f.kind === "infinite")) return null;
    cx.failures.push(...failures);
    return test;
  } catch (error) {
    if (!(error instanceof Unsupported)) throw error;
    return null;
  }
}

/** Where `t` holds, and what `ask` says there. */
function where(cx: Context, t: Term, ask: (inside: Context) => Term): Term {
  const inside = under(cx, t);
  return inside === null ? not(TRUE) : cx.m.terms.and(t, ask(inside));
}

function testOfImplication(cx: Context, e: Extract<Expr, { kind: "builtin" }>): Term {
  const [premise, conclusion] = e.arguments;
  if (e.operator !== "=>" || premise.kind === "lambda" || conclusion.kind === "lambda") return evaluateBool(cx, e);
  const t = evaluateBool(cx, premise);
  return cx.m.terms.or(
    not(t),
    where(cx, t, (inside) => testOfAction(inside, conclusion)),
  );
}

function testOfDefinition(cx: Context, e: Extract<Expr, { kind: "apply" }>): Term {
  const definition = cx.machine.program.definitions[e.definition];
  if (definition.parameters.length === 0 && !definition.recursive && definition.level <= 1)
    return remembered(cx, definition);
  const env = bindArguments(null, definition.parameters, e.arguments, cx.env, cx);
  const inside = enter(cx, definition, env, e.span);
  return inside === null ? TRUE : testOfAction(inside, definition.body);
}

interface Tested {
  readonly test: Term;
  readonly failures: readonly Failure[];
}

const tests = new WeakMap<StateSym, Map<Definition, Tested>>();

/** A definition without parameters is asked once for each state. */
function remembered(cx: Context, definition: Definition): Term {
  if (cx.state === null) return testOfAction(derive(cx, { env: null }), definition.body);
  const memo = tests.get(cx.state) ?? new Map<Definition, Tested>();
  tests.set(cx.state, memo);
  let known = memo.get(definition);
  if (known === undefined) {
    const failures: Failure[] = [];
    const test = testOfAction(
      derive(cx, { env: null, next: null, path: emptyPath, failures, depth: cx.depth + 1 }),
      definition.body,
    );
    known = { test, failures: joinFailures(cx.m.terms, failures) };
    memo.set(definition, known);
  }
  for (const f of known.failures) cx.failures.push({ ...f, guard: cx.m.terms.and(cx.path.term, f.guard) });
  return known.test;
}

function testOfLocal(cx: Context, e: Extract<Expr, { kind: "local" | "apply-local" }>): Term {
  const binding: Binding = lookup(cx.env, e.id, e.name);
  const args: readonly Argument[] = e.kind === "local" ? [] : e.arguments;
  if (binding.kind === "thunk" && branches(cx.machine.program, binding.expr))
    return testOfAction(derive(cx, { env: binding.env, depth: cx.depth + 1 }), binding.expr);
  if (binding.kind !== "closure") return evaluateBool(cx, e);
  const inside = enter(cx, binding, bindArguments(binding.env, binding.parameters, args, cx.env, cx), e.span);
  return inside === null ? TRUE : testOfAction(inside, binding.body);
}

const memos = perProgram(() => new WeakMap<Argument, boolean>());

/** Are there several ways to make `e` true as an action, or several tests in an order of their own? What locals stand
 *  for is not known: they may. */
export function branches(program: Program, e: Argument): boolean {
  const memo = memos(program);
  const known = memo.get(e);
  if (known !== undefined) return known;
  memo.set(e, true); // a recursive operator is looked into; an answer found on the way can only be the same
  const found = branch(program, e);
  memo.set(e, found);
  return found;
}

function branch(program: Program, e: Argument): boolean {
  switch (e.kind) {
    case "or":
    case "exists":
    case "forall":
    case "local":
    case "apply-local":
      return true;
    case "select":
      return children(e).some((c) => c.kind === "function" || c.kind === "local" || c.kind === "apply");
    case "and":
      return e.items.some((item) => branches(program, item));
    case "if":
      return branches(program, e.then) || branches(program, e.else);
    case "case":
      return e.arms.some((arm) => branches(program, arm.value)) || (e.other !== null && branches(program, e.other));
    case "let":
      return branches(program, e.body);
    case "builtin":
      return e.operator === "=>" && branches(program, e.arguments[1]);
    case "apply":
      return branches(program, program.definitions[e.definition].body);
    default:
      return false;
  }
}
