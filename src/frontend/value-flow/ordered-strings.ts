// Finds out whether strings may reach a CHOOSE, a fold or SetToSeq, whose result then depends on NOTE(choice order).
// The analysis ignores guards and the fields of records, so it errs towards "may".
import { noSpan } from "../../base/span.ts";
import { builtin } from "../../core/ir/builtins.ts";
import type { Argument, Expr, Problem, Program } from "../../core/ir/ir.ts";
import { orderedSetOf } from "../../core/ir/ordered-set.ts";
import { evaluatedParts, reachable } from "../../core/ir/reachable.ts";
import { throughNames } from "../../core/ir/through-names.ts";
import { choiceOrderOf } from "../../core/value/choice-order.ts";
import { domainList, rangeList } from "../../core/value/compare.ts";
import type { Value } from "../../core/value/value.ts";
import { onText } from "./collect-sites.ts";
import { SignFlow } from "./sign-flow.ts";
import { isTextOperation, textOperations } from "./text-operations.ts";

/** Returns the strings that the formulas mention, in the order of their choices; null if no choice can meet a string. */
export function orderedStrings(program: Program, formulas: readonly Expr[]): readonly string[] | null {
  const expressions = expressionsOf(program, formulas);
  if (!mayBeOrdered(program, expressions, (e) => makesString(program, e))) return null;
  const mentioned = [...new Set(expressions.flatMap(stringsOf))].sort();
  return choiceOrderOf(program)?.sorted(mentioned) ?? mentioned;
}

/** Whether a choice may meet a string that ToString, a data file or an operation on a string literal has made. */
export const mayOrderComputedStrings = (program: Program, formulas: readonly Expr[]): boolean =>
  mayBeOrdered(program, expressionsOf(program, formulas), (e) => computesString(program, e));

/** Whether a choice may meet a string from `a \o b` or the like, whose operands usually hold sequences. */
export function mayOrderJoinedStrings(problem: Problem, formulas: readonly Expr[]): boolean {
  const { program } = problem;
  const expressions = expressionsOf(program, formulas);
  if (!mayBeOrdered(program, expressions, isTextOperation)) return false;
  const isSource = (e: Argument): boolean =>
    makesString(program, e) || (e.kind === "builtin" && e.operator === "STRING");
  const operations = textOperations(problem, formulas, expressions, flowOf(program, expressions, isSource));
  return mayBeOrdered(program, expressions, (e) => operations.has(e));
}

/** Returns all formulas of a program. */
export const definitionBodies = ({ definitions, assumptions }: Program): readonly Expr[] => [
  ...definitions.map(({ body }) => body),
  ...assumptions.map(({ expr }) => expr),
];

function expressionsOf(program: Program, formulas: readonly Expr[]): readonly Argument[] {
  const all: Expr = { kind: "tuple", elements: formulas, span: noSpan };
  return [...reachable(all, (e) => evaluatedParts(e, program))];
}

function mayBeOrdered(program: Program, expressions: readonly Argument[], isSource: (e: Argument) => boolean): boolean {
  const sets = expressions.flatMap((e) => orderedSetOf(e) ?? []);
  if (sets.length === 0 || !expressions.some(isSource)) return false;
  const flow = flowOf(program, expressions, isSource);
  return sets.some((set) => flow.isSigned(set));
}

const flowOf = (program: Program, expressions: readonly Argument[], isSource: (e: Argument) => boolean): SignFlow =>
  new SignFlow(program, expressions, (e) => isSource(e) || (isFreeOfStrings(e) ? false : undefined));

const makesString = (program: Program, e: Argument): boolean => stringsOf(e).length > 0 || computesString(program, e);

function isFreeOfStrings(e: Argument): boolean {
  if (e.kind !== "builtin") return e.kind === "literal";
  const { gives } = builtin(e.operator);
  return (gives.kind === "set" ? gives.element : gives).kind === "integer";
}

function computesString(program: Program, e: Argument): boolean {
  if (e.kind !== "builtin") return false;
  if (e.operator === "ToString" || e.operator === "OutsideValue") return true;
  const isText = (operand: Argument): boolean => {
    const known = operand.kind === "lambda" ? operand : throughNames(program, operand);
    return known.kind === "literal" && typeof known.value === "string";
  };
  return onText.includes(e.operator) && e.arguments.some(isText);
}

function stringsOf(e: Argument): readonly string[] {
  if (e.kind === "record" || e.kind === "record-set") return e.fields.map(({ name }) => name);
  return e.kind === "literal" ? stringsIn(e.value) : [];
}

function stringsIn(value: Value): readonly string[] {
  if (typeof value !== "object" || value.kind === "model") return typeof value === "string" ? [value] : [];
  return (value.kind === "set" ? value.elements : [...domainList(value), ...rangeList(value)]).flatMap(stringsIn);
}
