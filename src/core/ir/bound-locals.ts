import type { Argument, BoundVariable, LocalId } from "./ir.ts";

/** Returns the locals that the node `e` itself binds, including the parameters of the operators of a LET. */
export function boundLocals(e: Argument): readonly LocalId[] {
  switch (e.kind) {
    case "forall":
    case "exists":
    case "map":
      return e.bindings.flatMap((binding) => idsOf(binding.variable));
    case "function":
      return [...e.bindings.flatMap((binding) => idsOf(binding.variable)), ...(e.self === null ? [] : [e.self])];
    case "filter":
      return idsOf(e.binding.variable);
    case "choose":
      return idsOf(e.variable);
    case "unbounded":
      return e.variables.flatMap(idsOf);
    case "except":
      return e.updates.map((update) => update.at);
    case "lambda":
      return e.parameters.map((parameter) => parameter.id);
    case "let":
      return e.definitions.flatMap(({ id, parameters }) => [id, ...parameters.map((parameter) => parameter.id)]);
    default:
      return [];
  }
}

function idsOf({ id, tuple }: BoundVariable): readonly LocalId[] {
  return tuple === null ? [id] : [id, ...tuple.map((definition) => definition.id)];
}
