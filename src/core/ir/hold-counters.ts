// A counter that only counts, such as a number of messages sent, makes the state space infinite without affecting any
// other variable. This pass "holds" (freezes) such counters, so that a finite-state prover can be applied.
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
 * literal, that steps only reset to a literal or change by a literal, and that nothing else reads.
 *
 * The other variables keep all their behaviours, and may gain some where a step assigns n twice. A proof about the
 * result must therefore be checked against the original problem.
 */
export function holdCounters(problem: Problem): Held {
  const { program, next } = problem;
  const counters = countersOf(problem);
  if (counters.size === 0 || next === null) return { problem, counters };
  const freeze = (e: Expr): Expr => {
    const counter = matchCounter(e, false);
    if (counter === null || !counters.has(counter.variable) || e.kind !== "builtin") return mapParts(e, freeze);
    const [assigned] = e.arguments;
    return assigned.kind === "prime" ? { kind: "unchanged", body: assigned.body, span: e.span } : e;
  };
  const definitions = program.definitions.map((d) => ({ ...d, body: freeze(d.body) }));
  return { problem: { ...problem, program: { ...program, definitions }, next: freeze(next) }, counters };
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

/** How the formulas of a problem use its variables. */
interface Uses {
  /** Assigned in a form that `matchCounter` accepts. */
  readonly counted: Set<VariableId>;
  /** Decremented, or set to a negative literal. */
  readonly mayBeNegative: Set<VariableId>;
  /** Constrained by `n \in Nat`. */
  readonly constrainedToNat: Set<VariableId>;
  /** Used in any way other than counting, `\in Nat`, `\in Int` and UNCHANGED. */
  readonly read: Set<VariableId>;
}

/** Finds the write-only counters. A problem with a VIEW or a temporal property has none. */
function countersOf({ program, init, next, view, liveness, checks }: Problem): Held["counters"] {
  if (init === null || next === null || view !== null || liveness.length > 0) return new Map();
  const uses: Uses = { counted: new Set(), mayBeNegative: new Set(), constrainedToNat: new Set(), read: new Set() };
  collectUses(program, init, "init", uses);
  collectUses(program, next, "next", uses);
  for (const check of checks) collectUses(program, check.expr, "check", uses);
  const { counted, mayBeNegative, constrainedToNat, read } = uses;
  // freezing would hide that such a counter leaves Nat
  const mayViolateType = (v: VariableId): boolean => mayBeNegative.has(v) && constrainedToNat.has(v);
  const counters = [...counted].filter((v) => !read.has(v) && !mayViolateType(v));
  return new Map(counters.map((v) => [v, mayBeNegative.has(v) ? "Int" : "Nat"]));
}

/** Adds the uses in `root` and the definitions that it calls. Only an equation in action position is an assignment. */
function collectUses(program: Program, root: Expr, role: "init" | "next" | "check", uses: Uses): void {
  const seen = { asAction: new Set<Argument>(), asCondition: new Set<Argument>() };
  const pending: { readonly e: Argument; readonly isAction: boolean }[] = [{ e: root, isAction: role !== "check" }];
  for (let part = pending.pop(); part !== undefined; part = pending.pop()) {
    const { e, isAction } = part;
    const visited = isAction ? seen.asAction : seen.asCondition;
    if (visited.has(e)) continue;
    visited.add(e);
    const counter = e.kind === "lambda" || !isAction ? null : matchCounter(e, role === "init");
    const constraint = matchTypeConstraint(e);
    const onlyKeepsVariables = e.kind === "unchanged" && isAction && areVariables(e.body, program);
    if (counter !== null) {
      uses.counted.add(counter.variable);
      if (counter.isNegative) uses.mayBeNegative.add(counter.variable);
    } else if (constraint !== null) {
      if (constraint.set === "Nat") uses.constrainedToNat.add(constraint.variable);
    } else if (e.kind === "variable") {
      uses.read.add(e.variable);
    } else if (!onlyKeepsVariables) {
      const actions = isAction ? subactions(e) : [];
      pending.push(...children(e).map((child) => ({ e: child, isAction: actions.includes(child) })));
    }
    if (e.kind === "apply") pending.push({ e: program.definitions[e.definition].body, isAction });
  }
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
  const [operand, step] = right.arguments;
  if (operand.kind !== "variable" || operand.variable !== variable || !isInteger(step)) return null;
  return { variable, isNegative: right.operator === "-" || step.value < 0 };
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
