import { operators } from "./operators.ts";
import { bodyOf, type Declaration, type QuintExpr } from "./quint-ir.ts";

/** The kinds of built-in operators that an expression uses, directly or through definitions. A parameter uses none. */
export interface Uses {
  /** `x' = e`, which must be translated without the prime in Init. */
  readonly assignment: boolean;
  /** An action or a temporal operator. */
  readonly temporal: boolean;
  /** An operator that is undefined for some arguments, such as division. */
  readonly partial: boolean;
}

/** The part of a module that some expressions reach. */
export interface Reached {
  readonly declarations: ReadonlySet<Declaration>;
  readonly uses: ReadonlyMap<QuintExpr, Uses>;
  /** The parameters and `let` definitions that are referred to at least once. */
  readonly locals: ReadonlySet<object>;
}

type Scope = ReadonlyMap<string, { readonly binder: object; readonly uses: Uses }>;

const noUses: Uses = { assignment: false, temporal: false, partial: false };

/**
 * Walks from `roots` through the definitions that they name. It finds the declarations that must be translated, and for
 * each expression the kinds of operators that it uses, on which its translation depends.
 */
export function reach(roots: readonly QuintExpr[], globals: ReadonlyMap<string, Declaration>): Reached {
  const declarations = new Map<Declaration, Uses>();
  const uses = new Map<QuintExpr, Uses>();
  const locals = new Set<object>();
  const usesOfName = (name: string, scope: Scope): Uses => {
    const local = scope.get(name);
    if (local !== undefined) {
      locals.add(local.binder);
      return local.uses;
    }
    const declaration = globals.get(name);
    if (declaration === undefined) {
      const { temporal = false, partial = false } = operators.get(name) ?? {};
      return { assignment: name === "assign", temporal, partial };
    }
    if (!declarations.has(declaration)) {
      const body = bodyOf(declaration);
      declarations.set(declaration, noUses); // set first, so that a cycle terminates
      if (body !== null) declarations.set(declaration, visit(body, new Map()));
    }
    return declarations.get(declaration) ?? noUses;
  };
  const usesOfParts = (e: QuintExpr, scope: Scope): readonly Uses[] => {
    switch (e.kind) {
      case "lambda": {
        const parameters = e.params.map((binder) => [binder.name, { binder, uses: noUses }] as const);
        return [visit(e.expr, new Map([...scope, ...parameters]))];
      }
      case "let": {
        const definitionUses = visit(e.opdef.expr, scope);
        const inner = new Map(scope).set(e.opdef.name, { binder: e.opdef, uses: definitionUses });
        return [definitionUses, visit(e.expr, inner)];
      }
      case "name":
        return [usesOfName(e.name, scope)];
      case "app":
        return [usesOfName(e.opcode, scope), ...e.args.map((argument) => visit(argument, scope))];
      default:
        return [];
    }
  };
  const visit = (e: QuintExpr, scope: Scope): Uses => {
    const parts = usesOfParts(e, scope);
    const any = (key: keyof Uses): boolean => parts.some((part) => part[key]);
    const all = { assignment: any("assignment"), temporal: any("temporal"), partial: any("partial") };
    uses.set(e, all);
    return all;
  };
  for (const root of roots) visit(root, new Map());
  return { declarations: new Set(declarations.keys()), uses, locals };
}
