import { remember } from "../../base/remember.ts";
import { children } from "./children.ts";
import type { Argument, Expr, Problem, Program, VariableId } from "./ir.ts";
import { mapParts } from "./map-parts.ts";
import { mentionedVariables } from "./mentioned-variables.ts";

/** A problem whose counters do not count. */
export interface Held {
  readonly problem: Problem;
  /** With the set that they stay in. */
  readonly counters: ReadonlyMap<VariableId, "Nat" | "Int">;
}

/** Replaces `n' = n + 1` by `UNCHANGED n` for each variable n that begins with an integer, that steps only add constants to
 *  or set to one, and that nothing else reads. The other variables behave as before, or in more ways, where a step gives n
 *  two values: what is proved of them is to be checked with the original. */
export function holdCounters(problem: Problem): Held {
  const { program, next } = problem;
  const counters = countersOf(problem);
  if (counters.size === 0 || next === null) return { problem, counters };
  const held = (e: Expr): Expr => {
    const counter = counterIn(e, false);
    if (counter === null || !counters.has(counter.variable) || e.kind !== "builtin") return mapParts(e, held);
    const [assigned] = e.arguments;
    return assigned.kind === "prime" ? { kind: "unchanged", body: assigned.body, span: e.span } : e;
  };
  const definitions = program.definitions.map((d) => ({ ...d, body: held(d.body) }));
  return { problem: { ...problem, program: { ...program, definitions }, next: held(next) }, counters };
}

/** Whether holding these counters may hide a deadlock of `problem`: `n' = n + 1 /\ UNCHANGED n` is never enabled, but its
 *  held form is. False only if no branch of Next constrains a counter twice. */
export function mayHideDeadlock({ program, next, checkDeadlock }: Problem, counters: Held["counters"]): boolean {
  return checkDeadlock && next !== null && [...counters.keys()].some((v) => maxAssignments(program, next, v) > 1);
}

/** An upper bound on the assignments to a counter in one branch of an action; 2 or more stands for any number. */
function maxAssignments(program: Program, action: Expr, variable: VariableId): number {
  const count: (e: Argument) => number = remember((e: Argument): number => {
    if (e.kind === "lambda" || !mentionedVariables(program, e).has(variable)) return 0;
    if (e.kind === "unchanged" || counterIn(e, false) !== null) return 1;
    if (e.kind === "apply") {
      const { recursive, body } = program.definitions[e.definition];
      return recursive ? 2 : count(body);
    }
    const parts = takenParts(e).map(count);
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
  const natural = new Set<VariableId>(); // what a type says of them
  const visit = (root: Expr, isFirst: boolean, isTaken: boolean): void => {
    const seen = { taken: new Set<Argument>(), asked: new Set<Argument>() };
    const open: { readonly e: Argument; readonly isTaken: boolean }[] = [{ e: root, isTaken }];
    for (let part = open.pop(); part !== undefined; part = open.pop()) {
      const { e, isTaken } = part;
      const known = isTaken ? seen.taken : seen.asked;
      if (known.has(e)) continue;
      known.add(e);
      const counter = e.kind === "lambda" || !isTaken ? null : counterIn(e, isFirst);
      const typed = typedIn(e);
      if (counter !== null) {
        counted.add(counter.variable);
        if (counter.isNegative) negative.add(counter.variable);
      } else if (typed !== null) {
        if (typed.set === "Nat") natural.add(typed.variable);
      } else if (e.kind === "variable") read.add(e.variable);
      else if (e.kind !== "unchanged" || !isTaken || !areVariables(e.body, program)) {
        const taken = isTaken ? takenParts(e) : [];
        open.push(...children(e).map((child) => ({ e: child, isTaken: taken.includes(child) })));
      }
      if (e.kind === "apply") open.push({ e: program.definitions[e.definition].body, isTaken });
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

/** The parts that are taken with an action. The others are asked whether they hold, as what is negated is: a counter that
 *  does not count may give another answer there. */
function takenParts(e: Argument): readonly Argument[] {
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
  /** It may become less than 0. */
  readonly isNegative: boolean;
}

/** The variable of `n' = n + 1`, or `n' = 0`; in the initial predicate of `n = 0`. */
function counterIn(e: Expr, isFirst: boolean): Counter | null {
  if (e.kind !== "builtin" || e.operator !== "=") return null;
  const [left, right] = e.arguments;
  const assigned = isFirst ? left : left.kind === "prime" ? left.body : null;
  if (assigned?.kind !== "variable") return null;
  const { variable } = assigned;
  if (isInteger(right)) return { variable, isNegative: right.value < 0 };
  if (isFirst || right.kind !== "builtin" || (right.operator !== "+" && right.operator !== "-")) return null;
  const [a, b] = right.arguments;
  if (a.kind !== "variable" || a.variable !== variable || !isInteger(b)) return null;
  return { variable, isNegative: right.operator === "-" || b.value < 0 };
}

const isInteger = (e: Argument): e is Argument & { readonly kind: "literal"; readonly value: number | bigint } =>
  e.kind === "literal" && (typeof e.value === "number" || typeof e.value === "bigint");

/** The variable and the set of `n \in Nat`. */
function typedIn(e: Argument): { readonly variable: VariableId; readonly set: "Nat" | "Int" } | null {
  if (e.kind !== "builtin" || e.operator !== "\\in") return null;
  const [n, set] = e.arguments;
  if (n.kind !== "variable" || set.kind !== "builtin" || (set.operator !== "Nat" && set.operator !== "Int"))
    return null;
  return { variable: n.variable, set: set.operator };
}

/** Variables, and tuples of them. */
function areVariables(e: Expr, program: Program): boolean {
  if (e.kind === "apply" && e.arguments.length === 0)
    return areVariables(program.definitions[e.definition].body, program);
  return e.kind === "variable" || (e.kind === "tuple" && e.elements.every((x) => areVariables(x, program)));
}
