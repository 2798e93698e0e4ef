// Quint's simulator rounds `/` and `%` towards zero, and Apalache and TLC round down. The two agree if no operand is
// negative. A flow-insensitive analysis of the spec finds the divisions for which that is not certain, so the warning
// does not depend on the engine.
import { childrenOf, type QuintExpr, type QuintOutput } from "./quint-ir.ts";
import { partsOfType, typeOf } from "./quint-types.ts";
import { type Binder, definedAs, type Reached } from "./reach.ts";

/** The built-in names that can make a negative number from none. */
const sources = ["isub", "iuminus", "Int", "apalache::generate"];
/** The built-in operators whose result holds no negative number, whatever their arguments hold. */
const counts = ["size", "length", "indices", "assign"];

/**
 * Returns the reached `/` and `%` that may have a negative operand in a reachable state. An expression is "signed" if
 * its value may hold a negative number at any depth; an operator is signed if its result is. The signed expressions,
 * variables and parameters are a least fixed point.
 */
export function negativeDivisions({ uses, binders }: Reached, output: QuintOutput): readonly QuintExpr[] {
  const signed = new Set<QuintExpr | Binder>();
  const expressions = [...uses.keys()];
  const mayHoldNumber = ({ id }: QuintExpr): boolean =>
    partsOfType(typeOf(output, id)).some((part) => part.kind === "name" && !["Bool", "Str"].includes(part.name));
  const numeric = new Set(expressions.filter(mayHoldNumber));
  /** Returns the parameters of the operator that `e` is or names. */
  const parametersOf = (e: QuintExpr | null): readonly Binder[] => {
    if (e?.kind === "name") return parametersOf(definedAs(binders.get(e)));
    if (e?.kind === "let") return parametersOf(e.expr);
    if (e?.kind === "app" && e.opcode === "ite") return e.args.slice(1).flatMap(parametersOf);
    return e?.kind === "lambda" ? e.params : [];
  };
  const isSigned = (e: QuintExpr): boolean => {
    const binder = binders.get(e);
    const name = e.kind === "app" ? e.opcode : e.kind === "name" && e.name;
    if (e.kind === "int") return e.value < 0;
    if (e.kind === "let" || e.kind === "lambda") return signed.has(e.expr);
    const body = definedAs(binder);
    // any other callee may be a built-in operator, whose result depends on its arguments
    if (body !== null && (body.kind === "lambda" || e.kind === "name")) return signed.has(body);
    if (binder !== undefined && (signed.has(body ?? binder) || ("kind" in binder && binder.kind === "const")))
      return true;
    if (counts.includes(`${name}`)) return false;
    return sources.includes(`${name}`) || childrenOf(e).some((part) => signed.has(part));
  };
  /** Returns the variables and parameters to which `e` may pass a signed value. */
  const receiversOf = (e: QuintExpr): readonly (Binder | undefined)[] => {
    if (e.kind !== "app") return [];
    const binder = binders.get(e);
    const passed = e.args.flatMap(parametersOf);
    if (binder === undefined && e.opcode === "assign") return signed.has(e.args[1]) ? [binders.get(e.args[0])] : [];
    if (binder === undefined) return e.args.some((part) => signed.has(part)) ? passed : [];
    // an operator that is passed to a definition may get any number of the spec there
    return [
      ...(signed.size > 0 ? passed : []),
      ...parametersOf(definedAs(binder)).filter((_, i) => signed.has(e.args[i % e.args.length])),
    ];
  };
  for (let size = -1; size < signed.size; ) {
    size = signed.size;
    for (const e of expressions) {
      if (numeric.has(e) && isSigned(e)) signed.add(e);
      for (const receiver of receiversOf(e)) if (receiver !== undefined) signed.add(receiver);
    }
  }
  return expressions.filter((e) => {
    if (e.kind === "name") return ["idiv", "imod"].includes(e.name);
    return e.kind === "app" && ["idiv", "imod"].includes(e.opcode) && e.args.some((part) => signed.has(part));
  });
}
