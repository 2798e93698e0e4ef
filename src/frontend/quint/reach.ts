import { operators } from "./operators.ts";
import { bodyOf, type Declaration, type Definition, type Named, type QuintExpr } from "./quint-ir.ts";

/** The kinds of built-in operators that an expression uses, directly or through definitions. A parameter uses none. */
export interface Uses {
  /** `x' = e`, which must be translated without the prime in Init. */
  readonly assignment: boolean;
  /** An action or a temporal operator. */
  readonly temporal: boolean;
}

/** A declaration, a `let` definition or a parameter. */
export type Binder = Declaration | Definition | Named;

/** The part of a module that some expressions reach. */
export interface Reached {
  /** Each comes after those that it uses. */
  readonly declarations: ReadonlySet<Declaration>;
  /** Has every reached expression, after its parts and the definitions that it names. */
  readonly uses: ReadonlyMap<QuintExpr, Uses>;
  /** The target of each name and call that is not built in. */
  readonly binders: ReadonlyMap<QuintExpr, Binder>;
  /** The parameters and `let` definitions that are referred to at least once. */
  readonly locals: ReadonlySet<Binder>;
}

type BindersByName = ReadonlyMap<string, Binder>;

/** Returns the body of a definition; null for a parameter, a variable or a constant. */
export const definedAs = (binder: Binder | undefined): QuintExpr | null =>
  binder !== undefined && "kind" in binder ? bodyOf(binder) : null;

/**
 * Walks from `roots` through the definitions that they name. It finds the declarations that must be translated, and for
 * each expression the kinds of operators that it uses, on which its translation depends.
 */
export function reach(roots: readonly QuintExpr[], globals: ReadonlyMap<string, Declaration>): Reached {
  const entered = new Set<Declaration>();
  const declarations = new Set<Declaration>();
  const uses = new Map<QuintExpr, Uses>();
  const binders = new Map<QuintExpr, Binder>();
  const locals = new Set<Binder>();
  const usesOfName = (e: QuintExpr, name: string, scope: BindersByName): Uses | undefined => {
    const local = scope.get(name);
    const declaration = local === undefined ? globals.get(name) : undefined;
    const binder = local ?? declaration;
    if (binder === undefined)
      return { assignment: name === "assign", temporal: operators.get(name)?.temporal === true };
    binders.set(e, binder);
    const body = definedAs(binder);
    if (declaration === undefined) locals.add(binder);
    else if (!entered.has(declaration)) {
      entered.add(declaration); // first, so that a cycle terminates
      if (body !== null) visit(body, new Map());
      declarations.add(declaration);
    }
    return body === null ? undefined : uses.get(body);
  };
  const usesOfParts = (e: QuintExpr, scope: BindersByName): readonly (Uses | undefined)[] => {
    switch (e.kind) {
      case "lambda":
        return [visit(e.expr, new Map([...scope, ...e.params.map((binder) => [binder.name, binder] as const)]))];
      case "let":
        return [visit(e.opdef.expr, scope), visit(e.expr, new Map(scope).set(e.opdef.name, e.opdef))];
      case "name":
        return [usesOfName(e, e.name, scope)];
      case "app":
        return [usesOfName(e, e.opcode, scope), ...e.args.map((argument) => visit(argument, scope))];
      default:
        return [];
    }
  };
  const visit = (e: QuintExpr, scope: BindersByName): Uses => {
    const parts = usesOfParts(e, scope);
    const any = (key: keyof Uses): boolean => parts.some((part) => part?.[key] === true);
    const all = { assignment: any("assignment"), temporal: any("temporal") };
    uses.set(e, all);
    return all;
  };
  for (const root of roots) visit(root, new Map());
  return { declarations, uses, binders, locals };
}

/** Returns the variables that an action assigns, directly or through global definitions. */
export function assignedBy(action: QuintExpr, globals: ReadonlyMap<string, Declaration>): readonly string[] {
  const targets = [...reach([action], globals).uses.keys()].flatMap((e) =>
    e.kind === "app" && e.opcode === "assign" ? e.args.slice(0, 1) : [],
  );
  return [...new Set(targets.flatMap((target) => (target.kind === "name" ? target.name : [])))];
}
