// The scope in which a Quint expression is translated, and the TLA+ names that are bound in it.
import { noSpan } from "../../base/span.ts";
import type { Doc } from "../print/doc.ts";
import type { PassedArguments } from "./calls.ts";
import { quintDiagnostic, Rejection } from "./catalogue.ts";
import type { Eagerness } from "./eagerness.ts";
import { type Declaration, type Lambda, type Named, noId, type QuintExpr, type QuintOutput } from "./quint-ir.ts";
import { takesOperator } from "./quint-types.ts";
import type { Reached } from "./reach.ts";
import type { SourceLocations } from "./source-places.ts";

/** The module that an expression is translated into. */
export interface Target {
  readonly output: QuintOutput;
  readonly places: SourceLocations;
  readonly reached: Reached;
  /** The conditions of actions that must be evaluated as values. */
  readonly guards: ReadonlySet<QuintExpr>;
  readonly passed: PassedArguments;
  readonly eager: Eagerness;
  /** The folds whose steps are not known to commute. */
  readonly folds: readonly QuintExpr[];
  /** Whether each evaluation of these folds checks that the order does not matter. Otherwise they get W293. */
  readonly checksFolds: boolean;
  readonly globals: ReadonlyMap<string, Declaration>;
  /** Returns the TLA+ name of a declaration, which is translated on first use. */
  nameOf(declaration: Declaration, isInitial: boolean): string;
  /** Returns a name to bind that is not among `bound`. */
  localName(binder: Named, bound: ReadonlySet<string>): string;
  /** Returns `doc` with the location of a node, or of the name that it declares. */
  located(doc: Doc, id: number, name?: string): Doc;
}

/** An operator with the bindings of its free names. */
export interface Closure {
  readonly operator: QuintExpr;
  readonly locals: TranslationScope["locals"];
}

export interface TranslationScope {
  readonly target: Target;
  /** True inside Init, where `x' = e` is translated to `x = e`. */
  readonly isInitial: boolean;
  /** Maps the Quint names that are bound here to their TLA+ names, or to operators that are inlined. */
  readonly locals: ReadonlyMap<string, string | Closure>;
  /** All TLA+ names that are bound here; TLA+ has no shadowing. */
  readonly bound: ReadonlySet<string>;
}

export function reject(construct: string, { id }: QuintExpr, { target }: TranslationScope): never {
  throw new Rejection(quintDiagnostic("E690", { construct }, target.places.spans.get(id) ?? noSpan));
}

/** Returns the TLA+ name of a local or a declaration of the spec, or the operator to inline for it; null for a built-in
 *  name. */
export function meaningOf(name: string, { locals, target, isInitial }: TranslationScope): string | Closure | null {
  const declaration = target.globals.get(name);
  if (locals.has(name) || declaration === undefined) return locals.get(name) ?? null;
  return declaration.kind === "def" && isInlined(declaration.expr, target)
    ? { operator: declaration.expr, locals: new Map() }
    : target.nameOf(declaration, isInitial);
}

/** Whether an operator has a parameter that TLA+ cannot declare: an operator that takes an operator. Another name
 *  for an operator that takes an operator is inlined too. */
export function isInlined(operator: QuintExpr, { output }: Target): boolean {
  if (operator.kind === "lambda") return operator.params.some(({ id }) => takesOperator(output, id));
  return takesOperator(output, operator.id);
}

/** Chooses TLA+ names for the binders, and returns them with the scope in which they are bound. */
export function bind(
  binders: readonly Named[],
  scope: TranslationScope,
): readonly [names: readonly string[], inner: TranslationScope] {
  const locals = new Map(scope.locals);
  const bound = new Set(scope.bound);
  const names = binders.map((binder) => {
    const name = scope.target.localName(binder, bound);
    locals.set(binder.name, name);
    bound.add(name);
    return name;
  });
  return [names, { ...scope, locals, bound }];
}

/** Returns fresh names that no Quint name refers to. */
export function reserve(
  preferredNames: readonly string[],
  scope: TranslationScope,
): readonly [names: readonly string[], inner: TranslationScope] {
  const [names, { bound }] = bind(
    preferredNames.map((name) => ({ id: noId, name })),
    scope,
  );
  return [names, { ...scope, bound }];
}

/** Returns an operator as a lambda. Its generated parameters cannot be written in Quint, so they capture nothing. */
export function asLambda(e: QuintExpr, arity: number, scope: TranslationScope): Lambda {
  if (e.kind === "lambda") return e;
  const stem = e.kind === "name" ? e.name : ""; // the operator may itself be a generated parameter
  const params = Array.from({ length: arity }, (_, i) => ({ id: noId, name: `#${i}${stem}::x` }));
  const args = params.map((item) => ({ ...item, kind: "name" as const }));
  const applied = (operator: QuintExpr): QuintExpr => {
    if (operator.kind === "name") return { id: noId, kind: "app", opcode: operator.name, args };
    if (operator.kind === "let") return { ...operator, id: noId, expr: applied(operator.expr) };
    if (operator.kind === "lambda") {
      const opdef = { kind: "def", id: noId, name: "#::operator", qualifier: "def", expr: operator } as const;
      return { id: noId, kind: "let", opdef, expr: { id: noId, kind: "app", opcode: opdef.name, args } };
    }
    if (operator.kind !== "app" || operator.opcode !== "ite") return reject("an operator as a value", operator, scope);
    return { ...operator, id: noId, args: operator.args.map((item, i) => (i === 0 ? item : applied(item))) };
  };
  return { id: noId, kind: "lambda", params, expr: applied(e) };
}
