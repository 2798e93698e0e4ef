import { operators } from "./operators.ts";
import { bodyOf, childrenOf, type Declaration, type QuintExpr } from "./quint-ir.ts";

/** The kinds of built-in operators that an expression uses, directly or through definitions. A parameter uses none. */
export interface Uses {
  readonly assignment: boolean;
  /** An action or a temporal operator. */
  readonly temporal: boolean;
  readonly partial: boolean;
}

/** The part of a module that some expressions reach. */
export interface Reached {
  readonly declarations: ReadonlySet<Declaration>;
  readonly uses: ReadonlyMap<QuintExpr, Uses>;
  /** The bound names that occur. */
  readonly locals: ReadonlySet<object>;
}

type Scope = ReadonlyMap<string, { readonly binder: object; readonly uses: Uses }>;

const noUses: Uses = { assignment: false, temporal: false, partial: false };

/** Walks from `roots` through the definitions that they name. */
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
      declarations.set(declaration, noUses);
      if (body !== null) declarations.set(declaration, visit(body, new Map()));
    }
    return declarations.get(declaration) ?? noUses;
  };
  const usesOfParts = (e: QuintExpr, scope: Scope): readonly Uses[] => {
    if (e.kind === "lambda")
      return [
        visit(
          e.expr,
          new Map([...scope, ...e.params.map((binder) => [binder.name, { binder, uses: noUses }] as const)]),
        ),
      ];
    if (e.kind === "let") {
      const definitionUses = visit(e.opdef.expr, scope);
      return [
        definitionUses,
        visit(e.expr, new Map(scope).set(e.opdef.name, { binder: e.opdef, uses: definitionUses })),
      ];
    }
    const head =
      e.kind === "name" ? [usesOfName(e.name, scope)] : e.kind === "app" ? [usesOfName(e.opcode, scope)] : [];
    return [...head, ...childrenOf(e).map((child) => visit(child, scope))];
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
