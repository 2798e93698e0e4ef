// Tracks the sets that an action's parameters range over, while a pass descends from Next into the actions. A guard can
// then be closed by quantifying its parameters over those sets.
import { freeLocals } from "../../../../core/ir/free-locals.ts";
import type { Binding, Expr, LocalId, Program } from "../../../../core/ir/ir.ts";
import { substitute } from "../../../../core/ir/substitute.ts";

/** The bound variables and parameters of an action that range over named sets. */
export type ActionScope = ReadonlyMap<LocalId, Binding>;

/** Returns the scope inside `\E x \in S`. Only variables, closed definitions and built-in sets count as named sets. */
export function withBindings(bindings: readonly Binding[], scope: ActionScope): ActionScope {
  const isNamedSet = (set: Expr): boolean =>
    set.kind === "variable" ||
    (set.kind === "builtin" ? set.arguments.length === 0 : set.kind === "apply" && freeLocals(set).size === 0);
  const named = bindings.filter(({ variable, set }) => variable.tuple === null && isNamedSet(set));
  return new Map([...scope, ...named.map((binding) => [binding.variable.id, binding] as const)]);
}

/** Returns the body of the action that `e` applies, with its scope; null if it is recursive. */
export function unfoldAction(
  program: Program,
  e: Extract<Expr, { kind: "apply" }>,
  outer: ActionScope,
): { readonly body: Expr; readonly scope: ActionScope } | null {
  const { parameters, recursive, captured, body } = program.definitions[e.definition];
  const scope = new Map<LocalId, Binding>();
  const instanceArguments = new Map<LocalId, Expr>();
  for (const [i, { id, name }] of parameters.entries()) {
    const argument = e.arguments[i];
    const known = argument.kind === "local" ? outer.get(argument.id) : undefined;
    if (known !== undefined) scope.set(id, { variable: { id, name, tuple: null }, set: known.set });
    // the first `captured` parameters are those of an enclosing INSTANCE
    if (i < captured && argument.kind !== "lambda" && freeLocals(argument).size === 0)
      instanceArguments.set(id, argument);
  }
  return recursive ? null : { body: substitute(body, instanceArguments), scope };
}

/** Returns the bindings of these locals; null if one has none. */
export function bindingsIn(scope: ActionScope, locals: Iterable<LocalId>): readonly Binding[] | null {
  const found = [...locals].map((id) => scope.get(id));
  return found.every((binding) => binding !== undefined) ? found : null;
}
