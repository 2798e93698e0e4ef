import { childrenOf, type Declaration, type QuintExpr } from "./quint-ir.ts";
import { partsOfType, typeOf } from "./quint-types.ts";
import { reject, type TranslationScope } from "./scope.ts";

/** Quint writes the variables of a subscript as a set, and means that each of them is unchanged: that is their tuple.
 *  Rejects a subscript that may get such a set in another way, as through a parameter. */
export function subscript(e: QuintExpr, scope: TranslationScope): QuintExpr {
  const { globals, output, reached } = scope.target;
  const globalOf = (item: QuintExpr, locals: TranslationScope["locals"]): Declaration | undefined =>
    item.kind === "name" && !locals.has(item.name) ? globals.get(item.name) : undefined;
  if (e.kind === "app" && ["Set", "Tup", "union"].includes(e.opcode)) {
    const args = e.args.map((item) => subscript(item, scope));
    return e.opcode === "Set" || args.some((item, i) => item !== e.args[i]) ? { ...e, opcode: "Tup", args } : e;
  }
  const named = globalOf(e, scope.locals);
  if (named?.kind === "def") {
    const tuple = subscript(named.expr, { ...scope, locals: new Map() });
    if (tuple === named.expr) return e;
    const captures = (item: QuintExpr): boolean =>
      (item.kind === "name" && scope.locals.has(item.name)) || childrenOf(item).some(captures);
    return captures(tuple) ? reject("a subscript whose variables a bound name hides", e, scope) : tuple;
  }
  const mayBeSet = partsOfType(typeOf(output, e.id)).some(
    (item) => item.kind === "Set" || (item.kind === "name" && item.name === "a"),
  );
  const isSetOfVariables = (item: QuintExpr): boolean =>
    item.kind === "app" &&
    item.opcode === "Set" &&
    item.args.filter((arg) => globalOf(arg, new Map())?.kind === "var").length > 1;
  return named === undefined && mayBeSet && [...reached.uses.keys()].some(isSetOfVariables)
    ? reject("a computed subscript that may be a set of variables instead of their tuple", e, scope)
    : e;
}
