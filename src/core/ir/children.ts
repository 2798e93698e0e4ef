import { absurd } from "../../base/invariant.ts";
import type { Argument, Binding, BoundVariable } from "./ir.ts";

/**
 * Returns the direct subexpressions of `e`, in source order. They include the bodies of lambdas and LET definitions,
 * and the definitions of the names in a tuple pattern.
 */
export function children(e: Argument): readonly Argument[] {
  switch (e.kind) {
    case "literal":
    case "variable":
    case "local":
      return [];
    case "replaced":
      return [e.current];
    case "apply":
    case "apply-local":
    case "builtin":
    case "temporal":
      return e.arguments;
    case "and":
    case "or":
      return e.items;
    case "forall":
    case "exists":
    case "map":
    case "function":
      return [...e.bindings.flatMap(partsOfBinding), e.body];
    case "filter":
      return [...partsOfBinding(e.binding), e.body];
    case "choose":
      return [...(e.set === null ? [] : [e.set]), ...partsOfPattern(e.variable), e.body];
    case "unbounded":
      return [...e.variables.flatMap(partsOfPattern), e.body];
    case "set":
    case "tuple":
      return e.elements;
    case "record":
    case "record-set":
      return e.fields.map((field) => field.value);
    case "product":
      return e.factors;
    case "select":
      return [e.function, e.argument];
    case "except":
      return [e.base, ...e.updates.flatMap((update) => [...update.path, update.value])];
    case "if":
      return [e.condition, e.then, e.else];
    case "case":
      return [...e.arms.flatMap((arm) => [arm.guard, arm.value]), ...(e.other === null ? [] : [e.other])];
    case "let":
      return [...e.definitions.map((definition) => definition.body), e.body];
    case "lambda":
    case "prime":
    case "unchanged":
    case "enabled":
      return [e.body];
    case "box-action":
    case "angle-action":
      return [e.action, e.subscript];
    default:
      return absurd(e);
  }
}

function partsOfBinding({ set, variable }: Binding): readonly Argument[] {
  return [set, ...partsOfPattern(variable)];
}

function partsOfPattern({ tuple }: BoundVariable): readonly Argument[] {
  return tuple === null ? [] : tuple.map((definition) => definition.body);
}
