// The explicit evaluator cannot enumerate Nat. But a cross-check needs only some real steps, and some instances of each
// invariant, so a few small integers can stand in for it.
import { call, literal } from "../../../core/ir/build.ts";
import type { Argument, Binding, Expr, Problem, Program } from "../../../core/ir/ir.ts";
import { reaches } from "../../../core/ir/reaches.ts";
import { throughNames } from "../../../core/ir/through-names.ts";
import { splitConjuncts } from "../../../semantics/problem/split-conjuncts.ts";

const small = call("..", literal(-1), literal(4));

/** Returns a problem with some of the steps, whose invariants follow from the given ones; the problem itself if no
 *  quantifier over Nat or Int can be narrowed. It may have further deadlocks, so it checks none. */
export function withSmallChoices(problem: Problem): Problem {
  const { program } = problem;
  const next = problem.next && smallChoices(program, problem.next);
  const checks = problem.checks.flatMap((check) => {
    const isInvariant = check.role === "required" && check.about === "state";
    if (!isInvariant || narrowed(program, check.expr, "forall") === check.expr) return [check];
    // a conjunct that still cannot be evaluated must not hide the others
    return splitConjuncts(program, check).map(({ expr }) => ({ ...check, expr: narrowed(program, expr, "forall") }));
  });
  const isSame = next === problem.next && checks.every((check, i) => check === problem.checks[i]);
  return isSame ? problem : { ...problem, next, checks, checkDeadlock: false };
}

/** Returns the action in which each `\E b \in Nat` that chooses a step has a small range. Each step of the result is one of
 *  the action. */
export const smallChoices = (program: Program, action: Expr): Expr => narrowed(program, action, "exists");

const mentionsIntegers = reaches((e) => e.kind === "builtin" && (e.operator === "Nat" || e.operator === "Int"));

/** Narrows the outer quantifiers of one kind. Returns `e` itself if there is none. */
function narrowed(program: Program, e: Expr, kind: "exists" | "forall"): Expr {
  if (!mentionsIntegers(program, e)) return e;
  const inner = (part: Expr): Expr => narrowed(program, part, kind);
  if (e.kind === "and" || (e.kind === "or" && kind === "exists")) {
    const items = e.items.map(inner);
    return items.every((item, i) => item === e.items[i]) ? e : { ...e, items };
  }
  if ((e.kind === "exists" || e.kind === "forall") && e.kind === kind) {
    const within = (b: Binding): Binding =>
      isIntegers(program, b.set) ? { ...b, set: call("\\intersect", small, b.set) } : b;
    const [body, bindings] = [inner(e.body), e.bindings.map(within)];
    return body === e.body && bindings.every((b, i) => b === e.bindings[i]) ? e : { ...e, body, bindings };
  }
  if (e.kind === "let") {
    const body = inner(e.body);
    return body === e.body ? e : { ...e, body };
  }
  if (e.kind !== "apply") return e;
  const { parameters, body, recursive } = program.definitions[e.definition];
  const values = e.arguments.filter((argument) => argument.kind !== "lambda");
  const changed = recursive || values.length < e.arguments.length ? body : inner(body);
  if (changed === body) return e;
  const { span } = e;
  const definitions = parameters.map(({ id, name }, i) => ({
    id,
    name,
    parameters: [],
    body: values[i],
    recursive,
    span,
  }));
  return definitions.length === 0 ? changed : { kind: "let", definitions, body: changed, span };
}

/** Whether the set is written as Nat or Int, less some elements. */
function isIntegers(program: Program, set: Argument): boolean {
  const e = set.kind === "lambda" ? set : throughNames(program, set);
  if (e.kind === "filter") return isIntegers(program, e.binding.set);
  if (e.kind !== "builtin") return false;
  return e.operator === "\\" ? isIntegers(program, e.arguments[0]) : e.operator === "Nat" || e.operator === "Int";
}
