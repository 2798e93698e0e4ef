import { remember } from "../../base/remember.ts";
import { children } from "./children.ts";
import type { Argument, Expr, Problem, Program, VariableId } from "./ir.ts";
import { mapParts } from "./map-parts.ts";
import { mentionedVariables } from "./mentioned-variables.ts";

/** The result of `holdCounters`: a problem whose counters are never incremented. */
export interface Held {
  readonly problem: Problem;
  /** The counters, each with the set that contains all its values in the original problem. */
  readonly counters: ReadonlyMap<VariableId, "Nat" | "Int">;
}

/**
 * Freezes write-only counters: replaces `n' = n + 1` by `UNCHANGED n` for each variable n that starts as an integer
 * literal, that steps only reset to a literal or change by one, and that nothing else reads.
 *
 * The other variables keep all their behaviours, and may gain some where a step assigns n twice. A proof about the
 * result must therefore be checked against the original problem.
 */
export function holdCounters(problem: Problem): Held {
  const { program, next } = problem;
  const counters = countersOf(problem);
  if (counters.size === 0 || next === null) return { problem, counters };
  const held = (e: Expr): Expr => {
    const counter = matchCounter(e, false);
    if (counter === null || !counters.has(counter.variable) || e.kind !== "builtin") return mapParts(e, held);
    const [assigned] = e.arguments;
    return assigned.kind === "prime" ? { kind: "unchanged", body: assigned.body, span: e.span } : e;
  };
  const definitions = program.definitions.map((d) => ({ ...d, body: held(d.body) }));
  return { problem: { ...problem, program: { ...program, definitions }, next: held(next) }, counters };
}

/** Whether holding these counters may hide a deadlock of `problem`: `n' = n + 1 /\ UNCHANGED n` is never enabled, but
 *  its held form is. False only if no branch of Next constrains a counter twice. */
export function mayHideDeadlock({ program, next, checkDeadlock }: Problem, counters: Held["counters"]): boolean {
  return checkDeadlock && next !== null && [...counters.keys()].some((v) => maxAssignments(program, next, v) > 1);
}

/** An upper bound on the assignments to a counter in one branch of an action; 2 or more stands for any number. */
function maxAssignments(program: Program, action: Expr, variable: VariableId): number {
  const count: (e: Argument) => number = remember((e: Argument): number => {
    if (e.kind === "lambda" || !mentionedVariables(program, e).has(variable)) return 0;
    if (e.kind === "unchanged" || matchCounter(e, false) !== null) return 1;
    if (e.kind === "apply") {
      const { recursive, body } = program.definitions[e.definition];
      return recursive ? 2 : count(body);
    }
    const parts = subactions(e).map(count);
    if (e.kind === "and") return parts.reduce((sum, n) => sum + n, 0);
    return Math.max(0, ...parts) * (e.kind === "forall" ? 2 : 1);
  });
  return count(action);
}

function countersOf({ program, init, next, view, liveness, checks }: Problem): Held["counters"] {
  if (init === null || next === null || view !== null || liveness.length > 0) return new Map();
  const read = new Set<VariableId>();
  const counted = new Set<VariableId>();
  const negative = new Set<VariableId>();
  const natural = new Set<VariableId>(); // a predicate states `n \in Nat`
  const visit = (root: Expr, isInit: boolean, isAction: boolean): void => {
    const seen = { asAction: new Set<Argument>(), asCondition: new Set<Argument>() };
    const open: { readonly e: Argument; readonly isAction: boolean }[] = [{ e: root, isAction }];
    for (let part = open.pop(); part !== undefined; part = open.pop()) {
      const { e, isAction } = part;
      const known = isAction ? seen.asAction : seen.asCondition;
      if (known.has(e)) continue;
      known.add(e);
      const counter = e.kind === "lambda" || !isAction ? null : matchCounter(e, isInit);
      const typed = matchTypeConstraint(e);
      if (counter !== null) {
        counted.add(counter.variable);
        if (counter.isNegative) negative.add(counter.variable);
      } else if (typed !== null) {
        if (typed.set === "Nat") natural.add(typed.variable);
      } else if (e.kind === "variable") read.add(e.variable);
      else if (e.kind !== "unchanged" || !isAction || !areVariables(e.body, program)) {
        const asAction = isAction ? subactions(e) : [];
        open.push(...children(e).map((child) => ({ e: child, isAction: asAction.includes(child) })));
      }
      if (e.kind === "apply") open.push({ e: program.definitions[e.definition].body, isAction });
    }
  };
  visit(init, true, true);
  visit(next, false, true);
  for (const check of checks) visit(check.expr, false, false);
  return new Map(
    [...counted]
      .filter((v) => !read.has(v) && !(negative.has(v) && natural.has(v)))
      .map((v) => [v, negative.has(v) ? "Int" : "Nat"]),
  );
}

/**
 * Returns the subexpressions of an action that are actions themselves. The others, such as a negated formula, are only
 * evaluated as conditions, and freezing a counter could change their value.
 */
function subactions(e: Argument): readonly Argument[] {
  switch (e.kind) {
    case "and":
    case "or":
      return e.items;
    case "exists":
    case "forall":
    case "let":
      return [e.body];
    case "if":
      return [e.then, e.else];
    case "case":
      return [...e.arms.map((arm) => arm.value), ...(e.other === null ? [] : [e.other])];
    default:
      return [];
  }
}

interface Counter {
  readonly variable: VariableId;
  /** Whether this assignment can make the counter negative. */
  readonly isNegative: boolean;
}

/** Matches `n' = n + 1`, `n' = n - 1` or `n' = 0` with any integer literal; in the initial predicate, `n = 0`. */
function matchCounter(e: Expr, isInit: boolean): Counter | null {
  if (e.kind !== "builtin" || e.operator !== "=") return null;
  const [left, right] = e.arguments;
  const assigned = isInit ? left : left.kind === "prime" ? left.body : null;
  if (assigned?.kind !== "variable") return null;
  const { variable } = assigned;
  if (isInteger(right)) return { variable, isNegative: right.value < 0 };
  if (isInit || right.kind !== "builtin" || (right.operator !== "+" && right.operator !== "-")) return null;
  const [a, b] = right.arguments;
  if (a.kind !== "variable" || a.variable !== variable || !isInteger(b)) return null;
  return { variable, isNegative: right.operator === "-" || b.value < 0 };
}

const isInteger = (e: Argument): e is Argument & { readonly kind: "literal"; readonly value: number | bigint } =>
  e.kind === "literal" && (typeof e.value === "number" || typeof e.value === "bigint");

/** Matches `n \in Nat` and `n \in Int`. */
function matchTypeConstraint(e: Argument): { readonly variable: VariableId; readonly set: "Nat" | "Int" } | null {
  if (e.kind !== "builtin" || e.operator !== "\\in") return null;
  const [n, set] = e.arguments;
  if (n.kind !== "variable" || set.kind !== "builtin" || (set.operator !== "Nat" && set.operator !== "Int"))
    return null;
  return { variable: n.variable, set: set.operator };
}

/** Whether `e` is a variable or a nested tuple of variables. */
function areVariables(e: Expr, program: Program): boolean {
  if (e.kind === "apply" && e.arguments.length === 0)
    return areVariables(program.definitions[e.definition].body, program);
  return e.kind === "variable" || (e.kind === "tuple" && e.elements.every((x) => areVariables(x, program)));
}
