import type { Expr } from "../../../core/ir/ir.ts";
import { joinAll } from "../../../frontend/value-flow/flow.ts";
import { type Closure, lookup } from "../../../frontend/value-flow/scope.ts";
import { type AbstractState, hasDomain, hasFixedDomain } from "./abstract-state.ts";
import { updatesOf } from "./closures.ts";
import { hasOnlyAtoms, isBoolean, isComparable, isInteger, isSet } from "./flow-kinds.ts";

/** Some variables whose values decide whether an evaluation fails; null if it never does. */
type FailureInputs = ReadonlySet<number> | null;

const either = (...all: readonly FailureInputs[]): FailureInputs =>
  all.reduce((a, b) => (a === null || b === null ? (a ?? b) : a.union(b)), null);

/**
 * Returns the variables that decide, in reachable states, whether evaluating an expression fails. In
 * `Append(log, term[i])` that is only `term`, if `log` is always a sequence. An expression without a rule may fail
 * because of everything that it reads.
 */
export function failureInputs(given: Closure, state: AbstractState): FailureInputs {
  const closure = state.closures.resolve(given);
  const { expr, scope } = closure;
  const within = (part: Expr): Closure => ({ expr: part, scope });
  const of = (part: Expr): FailureInputs => failureInputs(within(part), state);
  const reads = (part: Closure): FailureInputs => state.closures.inputsOf(part).variables;
  const lookUp = (mapping: Closure, key: Closure): FailureInputs =>
    either(reads(key), hasFixedDomain(state.formOf(mapping)) ? failureInputs(mapping, state) : reads(mapping));
  switch (expr.kind) {
    case "literal":
    case "variable":
      return null;
    case "prime":
      // the variable may have no value yet, which depends only on the guards
      return state.closures.resolve(within(expr.body)).expr.kind === "variable" ? new Set() : reads(closure);
    case "tuple":
      return either(...expr.elements.map(of));
    case "record":
      return either(...expr.fields.map(({ value }) => of(value)));
    case "set":
      return expr.elements.length < 2 || isComparable(state.flowOf(closure))
        ? either(...expr.elements.map(of))
        : reads(closure);
    case "if": {
      const [condition, branches] = [within(expr.condition), either(of(expr.then), of(expr.else))];
      const isHarmless = branches === null && isBoolean(state.flowOf(condition));
      return either(branches, isHarmless ? of(expr.condition) : reads(condition));
    }
    case "select":
      return lookUp(within(expr.function), within(expr.argument));
    case "except":
      return either(
        ...updatesOf(expr, scope).flatMap(({ path, value }) => [
          ...path.map(({ mapping, key }) => lookUp(mapping, key)),
          // a key outside the domain skips the value, so the keys count in any case
          failureInputs(value, state),
        ]),
      );
    case "builtin": {
      const operands = state.closures.operandsOf(closure);
      const isSafe = safeOperands(expr.operator, operands, state);
      if (isSafe === null) return reads(closure);
      return either(...operands.map((operand, i) => (isSafe[i] ? failureInputs(operand, state) : reads(operand))));
    }
    default:
      return reads(closure);
  }
}

/** Returns for each operand whether the operator accepts all its values, whatever the others are; null without a rule. */
function safeOperands(operator: string, operands: readonly Closure[], state: AbstractState): readonly boolean[] | null {
  const isSequence = (operand: Closure): boolean => hasDomain(state.formOf(operand), "sequence");
  const flows = (): ReturnType<AbstractState["flowOf"]>[] => operands.map((operand) => state.flowOf(operand));
  const areListed = (): boolean => operands.every((operand) => isListed(operand, state));
  const all = (areSafe: boolean): readonly boolean[] => operands.map(() => areSafe);
  switch (operator) {
    case "+":
    case "-":
    case "-.":
    case "*":
    case "<":
    case ">":
    case "\\leq":
    case "\\geq":
      return flows().map(isInteger);
    case "%":
    case "\\div":
      return [isInteger(state.flowOf(operands[0])), false];
    case "~":
      return flows().map(isBoolean);
    case "Append":
      return [isSequence(operands[0]), true];
    case "Len":
    case "\\o":
      return operands.map(isSequence);
    case "=":
    case "#":
      return all(areListed() && isComparable(joinAll(flows())));
    case "\\union":
    case "\\":
      return all(areListed() && flows().every(isSet) && isComparable(joinAll(flows())));
    default:
      return null;
  }
}

/** Whether no part of the value is a lazy set or function. One such as `SUBSET S` or a filter of Nat is evaluated for each
 *  element of the other operand, which then decides whether that fails. No state holds a lazy value. */
function isListed(given: Closure, state: AbstractState): boolean {
  const closure = state.closures.resolve(given);
  const { expr, scope } = closure;
  const areListed = (...parts: readonly Expr[]): boolean =>
    parts.every((part) => isListed({ expr: part, scope }, state));
  if (hasOnlyAtoms(state.flowOf(closure), () => true)) return true;
  switch (expr.kind) {
    case "literal":
    case "variable":
      return true;
    case "prime":
      return areListed(expr.body);
    case "select":
      return areListed(expr.function);
    case "set":
    case "tuple":
      return areListed(...expr.elements);
    case "record":
      return areListed(...expr.fields.map(({ value }) => value));
    case "if":
      return areListed(expr.then, expr.else);
    case "local": {
      const meaning = lookup(expr.id, scope);
      return meaning?.kind === "bound" && meaning.source !== null && isListed(meaning.source, state);
    }
    case "builtin":
      return (
        ["\\union", "\\", "Append", "\\o"].includes(expr.operator) &&
        state.closures.operandsOf(closure).every((operand) => isListed(operand, state))
      );
    default:
      return false;
  }
}
