import { absurd } from "../../base/invariant.ts";
import type { Argument, Binding, BoundVariable, Expr, LocalDefinition } from "./ir.ts";

/**
 * Returns `e` with `change` applied to each direct subexpression, including the bodies of lambdas and LET definitions.
 * It does not recurse: a pass that rewrites a whole expression calls it again from `change`.
 */
export function mapParts(e: Expr, change: (part: Expr) => Expr): Expr {
  const all = (parts: readonly Expr[]): readonly Expr[] => parts.map(change);
  const definition = (d: LocalDefinition): LocalDefinition => ({ ...d, body: change(d.body) });
  const bound = (v: BoundVariable): BoundVariable => ({ ...v, tuple: v.tuple?.map(definition) ?? null });
  const binding = (b: Binding): Binding => ({ variable: bound(b.variable), set: change(b.set) });
  const argument = (a: Argument): Argument => (a.kind === "lambda" ? { ...a, body: change(a.body) } : change(a));
  const field = <T extends { readonly value: Expr }>(f: T): T => ({ ...f, value: change(f.value) });
  switch (e.kind) {
    case "literal":
    case "variable":
    case "local":
      return e;
    case "replaced":
      return { ...e, current: change(e.current) };
    case "apply":
    case "apply-local":
    case "builtin":
      return { ...e, arguments: e.arguments.map(argument) };
    case "temporal":
      return { ...e, arguments: all(e.arguments) };
    case "and":
    case "or":
      return { ...e, items: all(e.items) };
    case "forall":
    case "exists":
    case "map":
    case "function":
      return { ...e, bindings: e.bindings.map(binding), body: change(e.body) };
    case "choose":
      return { ...e, variable: bound(e.variable), set: e.set === null ? null : change(e.set), body: change(e.body) };
    case "unbounded":
      return { ...e, variables: e.variables.map(bound), body: change(e.body) };
    case "set":
    case "tuple":
      return { ...e, elements: all(e.elements) };
    case "filter":
      return { ...e, binding: binding(e.binding), body: change(e.body) };
    case "record":
    case "record-set":
      return { ...e, fields: e.fields.map(field) };
    case "product":
      return { ...e, factors: all(e.factors) };
    case "select":
      return { ...e, function: change(e.function), argument: change(e.argument) };
    case "except":
      return { ...e, base: change(e.base), updates: e.updates.map((u) => ({ ...field(u), path: all(u.path) })) };
    case "if":
      return { ...e, condition: change(e.condition), then: change(e.then), else: change(e.else) };
    case "case": {
      const arms = e.arms.map((arm) => ({ ...field(arm), guard: change(arm.guard) }));
      return { ...e, arms, other: e.other === null ? null : change(e.other) };
    }
    case "let":
      return { ...e, definitions: e.definitions.map(definition), body: change(e.body) };
    case "prime":
    case "unchanged":
    case "enabled":
      return { ...e, body: change(e.body) };
    case "box-action":
    case "angle-action":
      return { ...e, action: change(e.action), subscript: change(e.subscript) };
    default:
      return absurd(e);
  }
}
