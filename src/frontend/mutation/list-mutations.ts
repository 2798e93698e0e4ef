import { absurd } from "../../base/invariant.ts";
import { type Effect, effectOf } from "../../core/ir/effects.ts";
import { children } from "../../core/ir/children.ts";
import type { Argument, Expr, LocalId, Problem, Program } from "../../core/ir/ir.ts";
import { isPrimed } from "../../core/ir/mentions-prime.ts";
import { evaluatedParts, reachable } from "../../core/ir/reachable.ts";
import { reaches } from "../../core/ir/reaches.ts";
import { sameExpression } from "../../core/ir/same-expression.ts";
import {
  isAssertion,
  isScored,
  keyOf,
  mutableParts,
  type Mutation,
  type MutationOperator,
  replacementsOf,
} from "./operators.ts";

export interface ListedMutation extends Mutation {
  /** For example "drop the guard" or "leave x unchanged". */
  readonly description: string;
}

/** Returns the mutations of Next in the order of the source, then those of fairness if a property can depend on it.
 *  Those of IF conditions come last. Standard modules are left alone, and so is `pc` if `hasAlgorithm`: PlusCal's control flow is not in its source. */
export function listMutations(problem: Problem, hasAlgorithm: boolean): readonly ListedMutation[] {
  const { program, next, fairness, liveness } = problem;
  if (next === null) return [];
  const bindings = localBindingsOf(program, next);
  const isGuard = guardTest(program, bindings);
  const asserted = new Set(assertedByName(program, next, bindings).flatMap((e) => candidates(program, e).map(keyOf)));
  const all = candidates(program, next).filter((item) => !asserted.has(keyOf(item)));
  // a call or return updates more than `pc` in one place
  const jumps = new Set(all.filter(({ original }) => hasAlgorithm && isJump(program, original)).map(keyOf));
  const inRecursion = recursiveParts(program, next);
  const inNext = all.filter(({ operator, original, span }) => {
    const isUserText = span.file !== "" && !span.file.startsWith("<");
    if (!isUserText || jumps.has(keyOf({ operator, span }))) return false;
    if (!isScored({ operator, span })) return !inRecursion.has(original);
    if (operator === "drop-guard") return isGuard(original);
    return operator !== "skip-update" || isUpdate(original);
  });
  const inFairness = (liveness.length === 0 ? [] : fairness)
    .flatMap((condition) => candidates(program, condition))
    .filter(({ operator }) => operator === "drop-fairness");
  inNext.sort(inSourceOrder);
  const ordered = [...inNext.filter(isScored), ...inFairness, ...inNext.filter((item) => !isScored(item))];
  const distinct = new Map(ordered.map((item) => [keyOf(item), item]));
  return [...distinct.values()].map(({ operator, span, result }) => ({
    operator,
    span,
    description: describe(program, operator, result),
  }));
}

interface Candidate extends Mutation {
  readonly original: Expr;
  readonly result: Expr;
}

/** Orders by file and position, with an enclosing expression before its parts. */
function inSourceOrder({ span: a }: Mutation, { span: b }: Mutation): number {
  return a.file.localeCompare(b.file, "en") || a.start - b.start || b.end - a.end;
}

/** Returns every mutation that applies syntactically to `root`, or to an expression that it may evaluate. */
function candidates(program: Program, root: Argument): readonly Candidate[] {
  const parts = (e: Argument): readonly Argument[] => mutableParts(e, program);
  const candidatesAt = (original: Argument, parent: Argument | null): readonly Candidate[] =>
    original.kind === "lambda" ? [] : replacementsOf(original, parent).map((item) => ({ ...item, original }));
  const belowRoot = [...reachable(root, parts)].flatMap((e) => parts(e).flatMap((part) => candidatesAt(part, e)));
  return [...candidatesAt(root, null), ...belowRoot];
}

/** Returns the expressions in recursive definitions, where a constant condition may prevent termination. */
function recursiveParts(program: Program, next: Expr): ReadonlySet<Argument> {
  const bodies = [...reachable(next, (e) => evaluatedParts(e, program))].flatMap((e) => {
    if (e.kind === "function") return e.self === null ? [] : [e.body];
    const definitions =
      e.kind === "let" ? e.definitions : e.kind === "apply" ? [program.definitions[e.definition]] : [];
    return definitions.flatMap(({ recursive, body }) => (recursive ? [body] : []));
  });
  return new Set([...new Set(bodies)].flatMap((body) => [...reachable(body)]));
}

const sideEffects: ReadonlySet<Effect | null> = new Set(["assert", "print", "write-register", "exit"]);

/** The body of each LET definition, and the arguments of each parameter. */
type LocalBindings = ReadonlyMap<LocalId, readonly Argument[]>;

function localBindingsOf(program: Program, next: Expr): LocalBindings {
  const bindings = new Map<LocalId, readonly Argument[]>();
  const add = (id: LocalId, e: Argument): void => void bindings.set(id, [...(bindings.get(id) ?? []), e]);
  for (const e of reachable(next, (part) => evaluatedParts(part, program))) {
    if (e.kind === "let") for (const { id, body } of e.definitions) add(id, body);
    if (e.kind === "apply")
      for (const [i, { id }] of program.definitions[e.definition].parameters.entries()) add(id, e.arguments[i]);
  }
  return bindings;
}

const connectives: ReadonlySet<string> = new Set(["and", "or", "~", "=>", "<=>", "lambda"]);

/** Returns the conditions that reach an Assert through a parameter or LET. Mutating one would change the assertion. */
function assertedByName(program: Program, next: Expr, bindings: LocalBindings): readonly Argument[] {
  const named = (e: Argument): readonly Argument[] =>
    e.kind === "local" || e.kind === "apply-local" ? (bindings.get(e.id) ?? []) : [];
  const conditions = (e: Argument): readonly Argument[] =>
    connectives.has(e.kind === "builtin" ? e.operator : e.kind) ? children(e) : named(e);
  const assertions = [...reachable(next, (e) => evaluatedParts(e, program))].filter(isAssertion);
  return assertions.flatMap((e) => [...reachable(children(e)[0], conditions)]).flatMap(named);
}

/**
 * Returns a test for guards: conjuncts without primes or side effects, also in the LET definitions and arguments that
 * they name. Primes under ENABLED do not count.
 */
function guardTest(program: Program, bindings: LocalBindings): (conjunct: Expr) => boolean {
  const hasEffect = reaches(
    (e) => isPrimed(e) || sideEffects.has(effectOf(e)),
    (e) => (e.kind === "enabled" ? [] : evaluatedParts(e, program)),
  );
  const named = (e: Argument): readonly Argument[] => {
    if (e.kind === "enabled") return [];
    return e.kind === "local" || e.kind === "apply-local"
      ? [...(bindings.get(e.id) ?? []), ...children(e)]
      : children(e);
  };
  return (e) => e.kind !== "literal" && ![...reachable(e, named)].some((part) => hasEffect(program, part));
}

/** Whether `e` is `x' = e` or `x' \in S`, for a variable or a name for one, and is not `x' = x`. */
function isUpdate(e: Expr): boolean {
  const [left, right] = children(e);
  return left.kind === "prime" && children(left.body).length === 0 && !sameExpression(left.body, right, new Map());
}

/** Whether `e` assigns PlusCal's `pc`. */
function isJump(program: Program, e: Expr): boolean {
  const [left] = children(e);
  return left?.kind === "prime" && nameOf(program, left.body) === "pc";
}

function nameOf(program: Program, e: Argument): string {
  return e.kind === "variable" ? program.variables[e.variable].name : e.kind === "local" ? e.name : "the variable";
}

function describe(program: Program, operator: MutationOperator, result: Expr): string {
  switch (operator) {
    case "drop-guard":
      return "drop the guard";
    case "drop-fairness":
      return "drop the fairness condition";
    case "condition-true":
      return "replace the condition with TRUE";
    case "condition-false":
      return "replace the condition with FALSE";
    case "weaken-quantifier":
      return "replace \\A with \\E";
    case "skip-update":
      return `leave ${nameOf(program, children(result)[0])} unchanged`;
    case "shift-comparison":
      return shifts[result.kind === "builtin" ? result.operator : ""];
    default:
      return absurd(operator);
  }
}

/** The description of a shifted comparison, by the operator that it has afterwards. */
const shifts: Readonly<Record<string, string>> = {
  "\\leq": "replace < with <=",
  "<": "replace <= with <",
  "\\geq": "replace > with >=",
  ">": "replace >= with >",
};
