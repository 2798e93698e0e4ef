import type { Sources } from "../../core/diagnostic/index.ts";
import { freeLocals } from "../../core/ir/free-locals.ts";
import type { Binding, Definition, Expr, LocalId, Program } from "../../core/ir/ir.ts";
import { reachable } from "../../core/ir/reachable.ts";

/** A bound variable as the text of an action has it, with the text of its set. */
export interface Bound {
  readonly name: string;
  readonly set: string;
}

/** The bound variables of an action whose sets have names. */
export type ActionScope = ReadonlyMap<LocalId, Bound>;

/** The scope within `\E x \in S`. */
export function withBindings(
  program: Program,
  sources: Sources,
  bindings: readonly Binding[],
  scope: ActionScope,
): ActionScope {
  const inner = new Map(scope);
  for (const { variable, set } of bindings) {
    const { file, start, end } = set.span;
    const text = sources.get(file)?.slice(start, end) ?? "";
    if (variable.tuple === null && freeLocals(set).size === 0 && /^\w+$/.test(text) && !namesLocal(program, set))
      inner.set(variable.id, { name: variable.name, set: text });
    else inner.delete(variable.id);
  }
  return inner;
}

/** The scope of the definition that a part of an action applies; null where its text says nothing to the root module. */
export function scopeOfCall(
  { name, parameters, recursive, captured }: Definition,
  { arguments: given }: Extract<Expr, { kind: "apply" }>,
  scope: ActionScope,
): ActionScope | null {
  if (recursive || captured > 0 || !/^\w+$/.test(name)) return null;
  const inner = new Map<LocalId, Bound>();
  parameters.forEach((parameter, i) => {
    const arg = given[i];
    const known = arg.kind === "local" ? scope.get(arg.id) : undefined;
    if (known !== undefined) inner.set(parameter.id, { name: parameter.name, set: known.set });
  });
  return inner;
}

/** Does the text name a LOCAL definition, which the module of a certificate does not see? */
export const namesLocal = (program: Program, e: Expr): boolean =>
  [...reachable(e)].some((part) => part.kind === "apply" && program.definitions[part.definition].local === true);

/** `n, m \in Node, v \in Value` as the text of a quantifier has it, one by one. */
export const boundText = (bound: readonly Bound[]): string =>
  bound.map(({ name, set }) => `${name} \\in ${set}`).join(", ");
