import { absurd } from "../../base/invariant.ts";
import { children } from "../../core/ir/children.ts";
import type { Argument, Expr, LocalId, Problem, Program } from "../../core/ir/ir.ts";
import { isPrimed } from "../../core/ir/mentions-prime.ts";
import { evaluatedParts, reachable } from "../../core/ir/reachable.ts";
import { reaches } from "../../core/ir/reaches.ts";
import { sameExpression } from "../../core/ir/same-expression.ts";
import { isAssertion, keyOf, type Mutation, type MutationOperator, replacementsOf } from "./operators.ts";

export interface ListedMutation extends Mutation {
  /** "drop the guard", "leave x unchanged". */
  readonly description: string;
}

/** Returns the mutations of Next in the order of the source, then those of fairness if a property can depend on it.
 *  Standard modules are left alone, and so is `pc` if `hasAlgorithm`: PlusCal's control flow is not in its source. */
export function listMutations(problem: Problem, hasAlgorithm: boolean): readonly ListedMutation[] {
  const { program, next, fairness, liveness } = problem;
  if (next === null) return [];
  const isGuard = guardTest(program, next);
  const all = candidates(program, next);
  // a call or return updates more than `pc` in one place
  const jumps = new Set(all.filter(({ original }) => hasAlgorithm && isJump(program, original)).map(keyOf));
  const ofNext = all.filter(({ operator, original, span }) => {
    if (span.file === "" || span.file.startsWith("<") || jumps.has(keyOf({ operator, span }))) return false;
    return operator === "drop-guard" ? isGuard(original) : operator !== "skip-update" || isUpdate(original);
  });
  const ofFairness = (liveness.length === 0 ? [] : fairness)
    .flatMap((condition) => candidates(program, condition))
    .filter(({ operator }) => operator === "drop-fairness");
  ofNext.sort(({ span: a }, { span: b }) => a.file.localeCompare(b.file, "en") || a.start - b.start || b.end - a.end);
  const distinct = new Map([...ofNext, ...ofFairness].map((one) => [keyOf(one), one]));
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

function candidates(program: Program, root: Expr): readonly Candidate[] {
  const parts = (e: Argument): readonly Argument[] => (isAssertion(e) ? [] : evaluatedParts(e, program));
  const at = (original: Argument, parent: Argument | null): readonly Candidate[] =>
    original.kind === "lambda" ? [] : replacementsOf(original, parent).map((one) => ({ ...one, original }));
  return [...at(root, null), ...[...reachable(root, parts)].flatMap((e) => parts(e).flatMap((part) => at(part, e)))];
}

const effects: ReadonlySet<string> = new Set(["Assert", "Print", "PrintT", "TLCSet"]);

/** A guard is a conjunct without primes and effects, also in the LET definitions and arguments that it names. */
function guardTest(program: Program, next: Expr): (conjunct: Expr) => boolean {
  const meanings = new Map<LocalId, readonly Argument[]>();
  const add = (id: LocalId, e: Argument): void => void meanings.set(id, [...(meanings.get(id) ?? []), e]);
  for (const e of reachable(next, (part) => evaluatedParts(part, program))) {
    if (e.kind === "let") for (const { id, body } of e.definitions) add(id, body);
    if (e.kind === "apply")
      for (const [i, { id }] of program.definitions[e.definition].parameters.entries()) add(id, e.arguments[i]);
  }
  const acts = reaches(
    (e) => isPrimed(e) || (e.kind === "builtin" && effects.has(e.operator)),
    (e) => (e.kind === "enabled" ? [] : evaluatedParts(e, program)),
  );
  const named = (e: Argument): readonly Argument[] => {
    if (e.kind === "enabled") return [];
    return e.kind === "local" || e.kind === "apply-local"
      ? [...(meanings.get(e.id) ?? []), ...children(e)]
      : children(e);
  };
  return (e) => e.kind !== "literal" && ![...reachable(e, named)].some((part) => acts(program, part));
}

/** `x' = e` or `x' \in S` for a variable, or a name for one; not `x' = x`. */
function isUpdate(e: Expr): boolean {
  const [left, right] = children(e);
  return left.kind === "prime" && children(left.body).length === 0 && !sameExpression(left.body, right, new Map());
}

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

const shifts: Readonly<Record<string, string>> = {
  "\\leq": "replace < with <=",
  "<": "replace <= with <",
  "\\geq": "replace > with >=",
  ">": "replace >= with >",
};
