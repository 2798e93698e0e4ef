// TLC continues an action once for each way to make a guard true: `(a \/ b) /\ x' = 1` generates two equal successors
// where both a and b hold. The state is found once, but `generated` and the coverage count both.
import { appliedBody, functionBehind } from "../../../../../encodings/tla/actions/action-select.ts";
import { branches } from "../../../../../encodings/tla/actions/action-test.ts";
import { type Context, type Failure, Unsupported, derive, under } from "../../../../../encodings/tla/context.ts";
import { bindArguments, bindDefinitions, lookup } from "../../../../../encodings/tla/environment.ts";
import { evaluate, evaluateBool } from "../../../../../encodings/tla/evaluate.ts";
import { enter } from "../../../../../encodings/tla/names.ts";
import { visitBranches } from "../../../../../encodings/tla/operators/branches.ts";
import { inOrder } from "../../../../../encodings/tla/operators/choose.ts";
import { areOrdered, domainsOf, forEachCombination } from "../../../../../encodings/tla/operators/combinations.ts";
import { leadsTo } from "../../../../../encodings/tla/see-through.ts";
import { mentionsVariable } from "../../../../../encodings/tla/static.ts";
import { freeLocals } from "../../../../core/ir/free-locals.ts";
import type { Expr } from "../../../../core/ir/ir.ts";
import { mentionsPrime } from "../../../../core/ir/mentions-prime.ts";
import { reaches } from "../../../../core/ir/reaches.ts";
import { FALSE, not, type Term } from "../../../../solver/term/term-table.ts";
import { type Count, one, sum, times, where } from "./counts.ts";

/** Returns the number of ways in which a conjunct that assigns nothing is true. It is right wherever `cx.path` holds
 *  and the conjunct has a value; `testOfAction` says where that is. Throws `Unsupported`. */
export function countWays(cx: Context, e: Expr): Count {
  const { program } = cx.machine;
  const { terms } = cx.m;
  if (!branches(program, e)) return truth(cx, e);
  doubtArguments(cx, e);
  switch (e.kind) {
    case "or":
      return sum(
        terms,
        e.items.map((item) => countWays(cx, item)),
      );
    case "and":
      return e.items.reduce((ways, item) => times(terms, ways, countIf(cx, terms.any(ways), item)), one);
    case "exists":
    case "forall":
      return countQuantified(cx, e);
    case "if":
    case "case": {
      const parts: Count[] = [];
      visitBranches(cx, e, (taken, inside, body) => parts.push(where(terms, taken, countWays(inside, body))));
      return exclusiveSum(cx, parts);
    }
    case "builtin": {
      const [premise, conclusion] = e.arguments;
      if (premise.kind === "lambda" || conclusion.kind === "lambda") return truth(cx, e);
      const holds = evaluateBool(cx, premise);
      return exclusiveSum(cx, [[not(holds)], countIf(cx, holds, conclusion)]);
    }
    case "let":
      return countWays(derive(cx, { env: bindDefinitions(cx.env, e.definitions, cx) }), e.body);
    case "apply": {
      const definition = program.definitions[e.definition];
      const inside = enter(cx, definition, bindArguments(null, definition.parameters, e.arguments, cx.env, cx), e.span);
      return inside === null ? [] : countWays(inside, definition.body);
    }
    case "local":
    case "apply-local":
      return countLocal(cx, e);
    case "select": {
      const body = appliesConstant(cx, e) ? null : appliedBody(cx, e);
      if (body === null) return truth(cx, e);
      const ways = countIf(derive(cx, { env: body.env, depth: cx.depth + 1 }), body.inDomain, body.expr);
      if (e.function.kind === "local") doubtWays(cx, e, ways);
      return ways;
    }
    default:
      return truth(cx, e);
  }
}

const hasSubscript = reaches((e) => e.kind === "box-action" || e.kind === "angle-action");

/** False only if a test is true in at most one way. Throws `Unsupported` for `[A]_v` and `<<A>>_v`, which `countWays` takes
 *  for values. */
export function mayHaveWays(cx: Context, e: Expr): boolean {
  if (leadsTo(cx, e, mentionsPrime) && leadsTo(cx, e, hasSubscript))
    throw new Unsupported("a test has an action with a subscript", e.span);
  return branches(cx.machine.program, e);
}

/**
 * NOTE(action or value): as a value, a test has one way, and stops at its first true disjunct. The explicit evaluator
 * decides statically which tests are values, in three places where this walk cannot follow it: after the last assignment,
 * in the argument of a recursive operator, and in a function that is passed as an argument. There a state traps if the
 * test fails as a value, or has several `ways` as an action.
 */
export function doubtWays(cx: Context, e: Expr, ways: Count): void {
  const { terms } = cx.m;
  const failures: Failure[] = [];
  evaluate(derive(cx, { failures }), e);
  const when = terms.any([terms.and(cx.path.term, terms.any(ways.slice(1))), ...failures.map(({ guard }) => guard)]);
  if (when !== FALSE) cx.machine.doubts.push({ when, exchanges: [] });
}

export function callsRecursive(cx: Context, e: Expr): e is Extract<Expr, { kind: "apply" | "apply-local" }> {
  if (e.kind === "apply") return cx.machine.program.definitions[e.definition].recursive;
  const binding = e.kind === "apply-local" ? lookup(cx.env, e.id, e.name) : null;
  return binding?.kind === "closure" && binding.recursive;
}

/** Applies NOTE(action or value) to the arguments, if `e` calls a recursive operator. */
export function doubtArguments(cx: Context, e: Expr): void {
  if (!callsRecursive(cx, e)) return;
  for (const argument of e.arguments)
    if (argument.kind !== "lambda" && branches(cx.machine.program, argument) && !leadsTo(cx, argument, mentionsPrime))
      doubtWays(cx, argument, countWays(derive(cx, { failures: [] }), argument));
}

const truth = (cx: Context, e: Expr): Count => where(cx.m.terms, evaluateBool(cx, e), one);

/** A constant function is computed once, so its body is not walked as an action. */
function appliesConstant(cx: Context, e: Extract<Expr, { kind: "select" }>): boolean {
  const applied = functionBehind(cx, e.function)?.expr;
  return applied !== undefined && !mentionsVariable(cx.machine.program, applied) && freeLocals(applied).size === 0;
}

/** Returns the ways where `condition` holds, and 0 elsewhere. */
function countIf(cx: Context, condition: Term, e: Expr): Count {
  const inside = under(cx, condition);
  return inside === null ? [] : where(cx.m.terms, condition, countWays(inside, e));
}

/** Adds numbers of which at most one is not 0, and so needs no carries. */
function exclusiveSum({ m: { terms } }: Context, parts: readonly Count[]): Count {
  const length = Math.max(0, ...parts.map((part) => part.length));
  return Array.from({ length }, (_, i) => terms.any(parts.flatMap((part) => part[i] ?? [])));
}

function countQuantified(cx: Context, e: Extract<Expr, { kind: "forall" | "exists" }>): Count {
  const { terms } = cx.m;
  if (e.kind === "forall" && !branches(cx.machine.program, e.body)) return truth(cx, e);
  const sets = e.bindings.map(({ set }) => evaluate(cx, set));
  // symbolic cells may turn out equal, and sorting counts such an element once
  const domains = domainsOf(cx, e.bindings, sets).map((cells) =>
    areOrdered([cells]) ? cells : inOrder(cx, cells, e.span),
  );
  const parts: Count[] = [];
  forEachCombination(cx, e.bindings, domains, (inside, isElement) => {
    const ways = where(terms, isElement, countWays(inside, e.body));
    parts.push(e.kind === "exists" ? ways : exclusiveSum(cx, [ways, [not(isElement)]]));
  });
  return e.kind === "exists" ? sum(terms, parts) : parts.reduce((all, ways) => times(terms, all, ways), one);
}

function countLocal(cx: Context, e: Extract<Expr, { kind: "local" | "apply-local" }>): Count {
  const binding = lookup(cx.env, e.id, e.name);
  if (binding.kind === "thunk" && branches(cx.machine.program, binding.expr))
    return countWays(derive(cx, { env: binding.env, depth: cx.depth + 1 }), binding.expr);
  if (binding.kind !== "closure") return truth(cx, e);
  const env = bindArguments(binding.env, binding.parameters, e.kind === "local" ? [] : e.arguments, cx.env, cx);
  const inside = enter(cx, binding, env, e.span);
  return inside === null ? [] : countWays(inside, binding.body);
}
