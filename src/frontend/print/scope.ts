import { isBuiltin } from "../../core/ir/builtins.ts";
import type { Definition, LocalId, Program } from "../../core/ir/ir.ts";
import { isIdentifier } from "../../core/trace/identifier.ts";
import type { Value } from "../../core/value/value.ts";

/** The names in force at one point of the printed text. TLA+ has no shadowing, so each bound name must be fresh. */
export interface PrintScope {
  readonly program: Program;
  /** The printed name of each local. */
  readonly locals: ReadonlyMap<LocalId, string>;
  /** The local that `@` stands for. */
  readonly at: LocalId | null;
  /** Returns a name to print instead of a literal value, or null. */
  readonly nameOf: (value: Value) => string | null;
  /** False for further names that must not be bound. */
  readonly mayBind: (name: string) => boolean;
  /** Collects the modules that the text needs. */
  readonly modules: Set<string>;
}

export function rootScope(
  program: Program,
  given: Partial<Pick<PrintScope, "locals" | "nameOf" | "mayBind">>,
): PrintScope {
  const { locals = new Map(), nameOf = () => null, mayBind = () => true } = given;
  return { program, locals, at: null, nameOf, mayBind, modules: new Set() };
}

/** Returns `preferred`, or `preferred_2` and so on if that is taken. An operator symbol becomes `op`. */
export function freshName(preferred: string, { program, locals, mayBind }: PrintScope): string {
  const stem = isIdentifier(preferred) ? preferred : "op";
  const bound = new Set(locals.values());
  const isTaken = (name: string): boolean =>
    bound.has(name) ||
    isBuiltin(name) ||
    program.namespace.taken.has(name) ||
    program.variables.some((variable) => variable.name === name);
  let name = stem;
  for (let i = 2; isTaken(name) || !mayBind(name); i++) name = `${stem}_${i}`;
  return name;
}

/** Returns a visible constant of the spec that equals a model value. */
export const constantFor = ({ definitions, namespace }: Program, value: Value): Definition | undefined =>
  definitions.find(
    ({ id, parameters, body }) =>
      body.kind === "literal" && body.value === value && parameters.length === 0 && namespace.definitions.has(id),
  );

/** Returns the scope in which the local `id` is printed as `name`. */
export const withName = (scope: PrintScope, id: LocalId, name: string): PrintScope => ({
  ...scope,
  locals: new Map(scope.locals).set(id, name),
});

/** Returns the scope in which `name` is taken, though no local has it. */
export const reserve = (scope: PrintScope, name: string): PrintScope => ({
  ...scope,
  mayBind: (other) => other !== name && scope.mayBind(other),
});

/** Returns the scope with a fresh name for each of the locals. */
export function declare(
  scope: PrintScope,
  locals: readonly { readonly id: LocalId; readonly name: string }[],
): PrintScope {
  let inner = scope;
  // an expression may be nested in a copy of itself; the outer name then stays taken
  for (const { id, name } of locals) {
    const outer = inner.locals.get(id);
    inner = withName(inner, id, freshName(name, inner));
    if (outer !== undefined) inner = reserve(inner, outer);
  }
  return inner;
}
