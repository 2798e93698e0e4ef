import { freeLocals } from "../../../core/ir/free-locals.ts";
import type { Argument, LocalId, Parameter, Program } from "../../../core/ir/ir.ts";
import { perProgram } from "../../../core/ir/per-program.ts";
import { reachable } from "../../../core/ir/reachable.ts";

/** Pairs each parameter, LET definition and recursive function with the expressions that it may be bound to. */
export const boundExpressions = perProgram((program): readonly (readonly [LocalId, Argument])[] => {
  const pairs: (readonly [LocalId, Argument])[] = [];
  const operators = new Map<LocalId, readonly Parameter[]>();
  const calls = new Map<LocalId, (readonly Argument[])[]>();
  const bindArguments = (parameters: readonly Parameter[], args: readonly Argument[]): void =>
    parameters.forEach((parameter, i) => void (args[i] !== undefined && pairs.push([parameter.id, args[i]])));
  for (const definition of program.definitions)
    for (const e of reachable(definition.body)) {
      if (e.kind === "apply") bindArguments(program.definitions[e.definition].parameters, e.arguments);
      if (e.kind === "apply-local") {
        bindArguments(operators.get(e.id) ?? [], e.arguments);
        calls.set(e.id, [...(calls.get(e.id) ?? []), e.arguments]);
      }
      if (e.kind === "function" && e.self !== null) pairs.push([e.self, e]);
      if (e.kind !== "let") continue;
      for (const inner of e.definitions) {
        operators.set(inner.id, inner.parameters);
        pairs.push([inner.id, inner.body]);
      }
    }
  // a lambda receives the arguments of each call of the operator parameter that it is passed to
  for (const [id, bound] of [...pairs])
    if (bound.kind === "lambda") for (const args of calls.get(id) ?? []) bindArguments(bound.parameters, args);
  return pairs;
});

const boundByLocal = perProgram((program): ReadonlyMap<LocalId, readonly Argument[]> => {
  const bound = new Map<LocalId, readonly Argument[]>();
  for (const [id, e] of boundExpressions(program)) bound.set(id, [...(bound.get(id) ?? []), e]);
  return bound;
});

/** Returns `e` and all expressions that its free locals may stand for, in any call. */
export function throughLocals(program: Program, e: Argument): readonly Argument[] {
  const bound = boundByLocal(program);
  return [...reachable(e, (part) => [...freeLocals(part).keys()].flatMap((id) => bound.get(id) ?? []))];
}
