// Syntactic analyses of how an expression uses a local. They tell whether a choice may move out of an argument or a LET:
// - strict: the local is always evaluated, so evaluating a part of it earlier cannot introduce an error;
// - linear: it is evaluated at most once, and in the same state, so one quantifier can stand for it.
import { builtin } from "../../core/ir/builtins.ts";
import { children } from "../../core/ir/children.ts";
import { freeLocals } from "../../core/ir/free-locals.ts";
import type { Argument, Definition, Expr, LocalId, Program } from "../../core/ir/ir.ts";

export const mentions = (e: Argument, id: LocalId): boolean => freeLocals(e).has(id);

/** Returns the subexpressions that every evaluation of `e` evaluates. The new values of an EXCEPT count. */
export function strictParts(e: Argument): readonly Argument[] {
  switch (e.kind) {
    case "builtin":
      return e.arguments.slice(0, builtin(e.operator).always).filter(({ kind }) => kind !== "lambda");
    case "set":
    case "tuple":
    case "record":
    case "record-set":
    case "product":
    case "select":
    case "except":
      return children(e);
    case "and":
    case "or":
    case "if":
    case "case":
    case "exists":
    case "forall":
      return children(e).slice(0, 1); // the first operand, condition or range
    default:
      return e.kind === "let" ? [e.body] : [];
  }
}

/** Returns the conjuncts, disjuncts or branches of a formula, or the body of a LET. */
export function branches(e: Argument): readonly Expr[] {
  switch (e.kind) {
    case "and":
    case "or":
      return e.items;
    case "if":
      return [e.then, e.else];
    case "case":
      return [...e.arms.map(({ value }) => value), ...(e.other === null ? [] : [e.other])];
    default:
      return e.kind === "let" ? [e.body] : [];
  }
}

/** Whether the syntax of `e` shows that it is Boolean, so that it can hold a quantifier itself. */
export function isFormula(program: Program, e: Expr): boolean {
  if (e.kind === "apply") {
    const { body, recursive } = program.definitions[e.definition];
    return !recursive && isFormula(program, body);
  }
  if (e.kind === "builtin") return ["=", "\\in", "=>"].includes(e.operator);
  return ["and", "or", "exists", "forall"].includes(e.kind) || branches(e).some((part) => isFormula(program, part));
}

/** Whether every evaluation of `e` evaluates the local `id`. False if in doubt. */
export function isStrictIn(program: Program, e: Argument, id: LocalId): boolean {
  if (!mentions(e, id)) return false;
  const isStrictPart = (part: Argument): boolean => isStrictIn(program, part, id);
  if (e.kind === "local" || strictParts(e).some(isStrictPart)) return true;
  if (e.kind === "let") return e.definitions.some((d) => isStrictPart(d.body) && isStrictIn(program, e.body, d.id));
  if (e.kind !== "apply") return false;
  const definition = program.definitions[e.definition];
  return e.arguments.some((argument, i) => isStrictPart(argument) && isStrictParameter(program, definition, i));
}

/** Whether every call of the definition evaluates its parameter at index `i`. */
export function isStrictParameter(program: Program, definition: Definition, i: number): boolean {
  const { recursive, body, parameters } = definition;
  return isVariantOperator(definition) || (!recursive && isStrictIn(program, body, parameters[i].id));
}

/** Whether a call needs one value for its parameter at index `i`: it is linear, or Apalache cannot inline the call. */
export function takesOneValue(program: Program, definition: Definition, i: number): boolean {
  const { recursive, body, parameters } = definition;
  return isVariantOperator(definition) || recursive || isLinearIn(program, body, parameters[i].id);
}

/** Whether this is an operator of the module Variants. In Apalache those are primitives that take values. */
const isVariantOperator = ({ span }: Definition): boolean => span.file === "<Variants>";

/** Whether one evaluation of `e` evaluates the local `id` at most once, and in the same state. False if in doubt. */
export function isLinearIn(program: Program, e: Argument, id: LocalId): boolean {
  const [part, ...others] = children(e).filter((child) => mentions(child, id));
  if (part === undefined) return true;
  if (others.length > 0 || !isLinearIn(program, part, id)) return false;
  if (e.kind === "apply") return takesOneValue(program, program.definitions[e.definition], e.arguments.indexOf(part));
  return [...strictParts(e), ...branches(e)].includes(part);
}
