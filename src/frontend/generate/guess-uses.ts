// Syntactic analyses for `with-guesses.ts`, which turns Apalache's `Guess(S)` into an enclosing `\E g \in S`. Moving a
// guess outwards is sound only for certain uses:
// - strict: the value is always evaluated, so evaluating S earlier cannot introduce an error;
// - linear: it is evaluated at most once, and positively, so one quantifier can stand for it.
import { children } from "../../core/ir/children.ts";
import { freeLocals } from "../../core/ir/free-locals.ts";
import type { Argument, Definition, Expr, LocalId, Program } from "../../core/ir/ir.ts";
import { reaches } from "../../core/ir/reaches.ts";

/** Whether this is `Guess` of the built-in module Apalache. */
export function isGuess({ name, span }: Definition): boolean {
  return span.file === "<Apalache>" && /(?:^|!)Guess$/.test(name);
}

/** Whether evaluating the expression may evaluate a `Guess`, other than through its free locals. */
export const mayGuess = reaches((e, program) => e.kind === "apply" && isGuess(program.definitions[e.definition]));

export const mentions = (e: Argument, id: LocalId): boolean => freeLocals(e).has(id);

/** Operators whose operands may be negated, or are evaluated in another state. */
const negating: readonly string[] = ["~", "=>", "<=>", "#", "\\notin", "\\cdot"];

/** Returns the subexpressions that `e` evaluates exactly once, unprimed and not under a negation. */
export function operands(e: Argument): readonly Argument[] {
  switch (e.kind) {
    case "builtin":
      return negating.includes(e.operator) ? [] : e.arguments.filter(({ kind }) => kind !== "lambda");
    case "set":
    case "tuple":
    case "record":
    case "select":
    case "except":
      return children(e);
    default:
      return [];
  }
}

/** Whether every evaluation of `e` evaluates the local `id`. False if in doubt. */
export function isStrictIn(program: Program, e: Argument, id: LocalId): boolean {
  if (!mentions(e, id)) return false;
  const isStrictPart = (part: Argument): boolean => isStrictIn(program, part, id);
  switch (e.kind) {
    case "local":
      return true;
    case "and":
    case "or":
    case "if":
    case "case":
    case "exists":
    case "forall":
      // only the first operand, condition or range is certain to be evaluated
      return isStrictPart(children(e)[0]);
    case "builtin":
      return (e.operator === "=>" ? [e.arguments[0]] : e.arguments).some(isStrictPart);
    case "let":
      return (
        isStrictPart(e.body) || e.definitions.some((d) => isStrictPart(d.body) && isStrictIn(program, e.body, d.id))
      );
    case "apply": {
      const definition = program.definitions[e.definition];
      return e.arguments.some((argument, i) => isStrictPart(argument) && isStrictParameter(program, definition, i));
    }
    default:
      return operands(e).some(isStrictPart);
  }
}

/** Whether every call of the definition evaluates its parameter at index `i`. */
export function isStrictParameter(program: Program, definition: Definition, i: number): boolean {
  const { recursive, body, parameters } = definition;
  return isVariantOperator(definition) || (!recursive && isStrictIn(program, body, parameters[i].id));
}

/**
 * Whether the definition evaluates its parameter at most once, and not under a negation or a prime. Arguments are
 * passed by name, so a second use would be a second guess.
 */
export function isLinearParameter(program: Program, definition: Definition, i: number): boolean {
  const { recursive, body, parameters } = definition;
  return isVariantOperator(definition) || (!recursive && isLinearIn(program, body, parameters[i].id));
}

/** Whether this is an operator of the module Variants. In Apalache those are primitives that take values. */
const isVariantOperator = ({ span }: Definition): boolean => span.file === "<Variants>";

function isLinearIn(program: Program, e: Argument, id: LocalId): boolean {
  const [part, ...others] = children(e).filter((child) => mentions(child, id));
  if (part === undefined) return true;
  if (others.length > 0 || !isLinearIn(program, part, id)) return false;
  if (e.kind === "apply")
    return isLinearParameter(program, program.definitions[e.definition], e.arguments.indexOf(part));
  return [...operands(e), ...branches(e)].includes(part);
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
    case "let":
      return [e.body];
    default:
      return [];
  }
}
