// Recognizes the recursion that takes one element after another from a set, in a RECURSIVE operator or in a function
// over `SUBSET S`. It cannot be unfolded for a set of any size, but it is a fold:
//
//   F(T) == IF T = {} THEN base ELSE LET x == CHOOSE y \in T : TRUE IN step(x, F(T \ {x}))
//
// Precondition: `base` and `step` use neither T nor F in any other way, and have no prime, which could apply to the rest
// of the recursion. The fold evaluates every step, so it fails wherever the recursion does.
import { local } from "../../src/core/ir/build.ts";
import { freeLocals } from "../../src/core/ir/free-locals.ts";
import type { Argument, Expr, Lambda, LocalId, Program } from "../../src/core/ir/ir.ts";
import { mapParts } from "../../src/core/ir/map-parts.ts";
import { mentionsPrime } from "../../src/core/ir/mentions-prime.ts";
import { ascending } from "./ascending.ts";
import { failures } from "./failures.ts";
import { any, type Formula } from "./formula.ts";
import { operatorOf, type Result } from "./higher-order.ts";
import type { LiftedSet } from "./lifted.ts";
import type { FirstOrderScope, Lifter } from "./lifter.ts";
import { unorderedFold } from "./unordered-fold.ts";

/** The body of a recursive definition, and how it refers to itself. */
interface Recursion {
  readonly body: Expr;
  /** The parameter T. In the step of the fold, it stands for the element. */
  readonly set: LocalId;
  /** An id that the step can use for the accumulator. */
  readonly accumulator: LocalId;
  /** Whether the node itself names F. */
  isSelf(e: Expr): boolean;
  /** Returns the argument for T, if the expression applies F and passes any other parameters on. */
  argumentOf(e: Expr): Argument | null;
}

/** A recursion as a fold. */
interface Fold {
  over(set: LiftedSet): Result;
}

/** An operator has no local name for itself, and its body is closed, so this id clashes with none. */
const unusedId = -1 as LocalId;

/** Returns the result of applying such an operator; null for any other, and if the set is small enough to unfold it. */
export function foldOfCall(lifter: Lifter, e: Extract<Expr, { kind: "apply" }>, scope: FirstOrderScope): Result | null {
  const { id, parameters, body, recursive } = lifter.evaluator.program.definitions[e.definition];
  const tested = recursive ? branchesOf(body)?.set : undefined;
  const index = parameters.findIndex((parameter) => isLocal(tested, parameter.id));
  if (index < 0) return null;
  const isSelf = (x: Expr): boolean => x.kind === "apply" && x.definition === id;
  const argumentOf = (x: Expr): Argument | null =>
    x.kind === "apply" && isSelf(x) && parameters.every((own, i) => i === index || isLocal(x.arguments[i], own.id))
      ? x.arguments[index]
      : null;
  const inner = lifter.applied(e, scope);
  const fold = foldOf(lifter, { body, set: parameters[index].id, accumulator: unusedId, isSelf, argumentOf }, inner);
  if (fold === null) return null;
  const whole = local(parameters[index]);
  const set = lifter.set(whole, inner);
  if (ascending(set, lifter) !== null) return null;
  const { value, fails } = fold.over(set);
  return { value, fails: () => any([failures(lifter, whole, inner), fails()]) };
}

/** Returns such a function as a fold, and the condition that it fails for some key; null as for `foldOfCall`. */
export function foldOfFunction(
  lifter: Lifter,
  { self, bindings, body }: Extract<Expr, { kind: "function" }>,
  scope: FirstOrderScope,
): (Fold & { fails(): Formula }) | null {
  const [{ variable, set: keys }] = bindings;
  const whole = keys.kind === "builtin" && keys.operator === "SUBSET" ? keys.arguments[0] : null;
  if (self === null || bindings.length > 1 || whole === null || whole.kind === "lambda") return null;
  const isSelf = (x: Expr): boolean => isLocal(x, self);
  const argumentOf = (x: Expr): Argument | null => (x.kind === "select" && isSelf(x.function) ? x.argument : null);
  const fold = foldOf(lifter, { body, set: variable.id, accumulator: self, isSelf, argumentOf }, scope);
  if (fold === null) return null;
  const set = lifter.set(whole, scope);
  if (ascending(set, lifter) !== null) return null;
  return { ...fold, fails: () => any([failures(lifter, whole, scope), fold.over(set).fails()]) };
}

/** Null if the recursion has another form. */
function foldOf(lifter: Lifter, recursion: Recursion, scope: FirstOrderScope): Fold | null {
  const { program } = lifter.evaluator;
  const { body, set, accumulator } = recursion;
  const branches = branchesOf(body);
  if (branches === null || !isLocal(branches.set, set) || mayPrime(program, body, scope.locals)) return null;
  const { base, otherwise } = branches;
  const stepBody = stepOf(program, otherwise, recursion, scope.locals);
  const isBaseClosed = !freeLocals(base).has(set) && stepOf(program, base, recursion, scope.locals) !== null;
  if (stepBody === null || !isBaseClosed) return null;
  const parameters = [set, accumulator].map((id) => ({ id, name: "", arity: 0 }));
  const step: Lambda = { kind: "lambda", parameters, body: stepBody, span: body.span };
  return {
    over(elements) {
      const start = lifter.value(base, scope);
      const { value, fails } = unorderedFold(elements, start, operatorOf(lifter, step, scope), lifter.vocabulary);
      return { value, fails: () => any([failures(lifter, base, scope), fails()]) };
    },
  };
}

/** Takes `IF set = {} THEN base ELSE otherwise` apart, or the same with `#`. */
function branchesOf(e: Expr): { readonly set: Argument; readonly base: Expr; readonly otherwise: Expr } | null {
  if (e.kind !== "if" || e.condition.kind !== "builtin") return null;
  const { operator, arguments: operands } = e.condition;
  if (operator !== "=" && operator !== "#") return null;
  const [set, empty] = operands;
  if (empty.kind !== "set" || empty.elements.length > 0) return null;
  return operator === "=" ? { set, base: e.then, otherwise: e.else } : { set, base: e.else, otherwise: e.then };
}

/** Replaces the chosen element and the recursive call by the parameters of the step. Null if T or F has another use. */
function stepOf(program: Program, e: Expr, recursion: Recursion, locals: FirstOrderScope["locals"]): Expr | null {
  const { set, accumulator, isSelf, argumentOf } = recursion;
  const names = new Set<LocalId>();
  const isElement = (x: Argument): boolean =>
    (x.kind === "local" && names.has(x.id)) || choosesFrom(program, x, set, locals);
  const isRest = (x: Argument | null): boolean => {
    if (x?.kind !== "builtin" || x.operator !== "\\") return false;
    const [whole, taken] = x.arguments;
    return isLocal(whole, set) && taken.kind === "set" && taken.elements.length === 1 && isElement(taken.elements[0]);
  };
  let hasOtherUse = false;
  const rewritten = (x: Expr): Expr => {
    if (isElement(x)) return local({ id: set, name: "" });
    if (isRest(argumentOf(x))) return local({ id: accumulator, name: "" });
    hasOtherUse ||= isSelf(x) || isLocal(x, set);
    if (x.kind === "let") for (const { id, body } of x.definitions) if (isElement(body)) names.add(id);
    return mapParts(x, rewritten);
  };
  const step = rewritten(e);
  return hasOtherUse ? null : step;
}

const isLocal = (e: Argument | null | undefined, id: LocalId): boolean => e?.kind === "local" && e.id === id;

/** Whether `e` is `CHOOSE y \in set : TRUE`, or applies an operator with that body to the set. */
function choosesFrom(program: Program, e: Argument, set: LocalId, locals: FirstOrderScope["locals"]): boolean {
  const isAnyOf = (x: Argument, from: LocalId): boolean =>
    x.kind === "choose" &&
    x.variable.tuple === null &&
    isLocal(x.set, from) &&
    x.body.kind === "literal" &&
    x.body.value === true;
  if (e.kind !== "apply" && e.kind !== "apply-local") return isAnyOf(e, set);
  const operator = e.kind === "apply" ? program.definitions[e.definition] : locals.get(e.id);
  if (operator === undefined || !("body" in operator) || e.arguments.length !== 1) return false;
  return isLocal(e.arguments[0], set) && isAnyOf(operator.body, operator.parameters[0].id);
}

/** Whether the expression, or a local operator that it applies, has a prime. */
function mayPrime(program: Program, e: Expr, locals: FirstOrderScope["locals"]): boolean {
  const primesArgument = (id: LocalId): boolean => {
    const bound = locals.get(id);
    if (bound?.kind !== "expression" || bound.parameters.length === 0) return false;
    return bound.recursiveName !== undefined || mayPrime(program, bound.body, bound.locals);
  };
  return mentionsPrime(program, e) || freeLocals(e).keys().some(primesArgument);
}
