// Which arguments may reach which parameters.
import { childrenOf, type Lambda, type QuintExpr } from "./quint-ir.ts";
import { type Binder, definedAs, type Reached } from "./reach.ts";

/** The arguments that each parameter of a reached operator may get. Those that built-in operators pass are not listed. */
export type PassedArguments = ReadonlyMap<Binder, readonly QuintExpr[]>;

/** Returns the lambda that an expression is, names or calls; null if it has none, or if that depends on a value. */
export function lambdaOf(e: QuintExpr | null, binders: Reached["binders"]): Lambda | null {
  if (e === null || e.kind === "lambda") return e;
  const body = definedAs(binders.get(e));
  return body?.kind === "app" ? null : lambdaOf(body, binders);
}

/** A call whose operator is not known may be one of any operator with as many parameters that is used as a value. */
export function passedArguments({ uses, binders }: Reached): PassedArguments {
  const expressions = [...uses.keys()];
  const valuesIn = (e: QuintExpr): readonly QuintExpr[] => {
    if (e.kind === "app") return binders.has(e) || e.opcode === "ite" ? e.args : [];
    return childrenOf(e).slice(-1);
  };
  const operands = expressions.flatMap(valuesIn).filter(({ kind }) => kind !== "app");
  const escaping = [...new Set(operands.flatMap((e) => lambdaOf(e, binders) ?? []))];
  const passed = new Map<Binder, QuintExpr[]>();
  for (const e of expressions) {
    if (e.kind !== "app" || !binders.has(e)) continue;
    const known = lambdaOf(e, binders);
    for (const { params } of known === null ? escaping : [known]) {
      if (params.length !== e.args.length) continue;
      for (const [i, parameter] of params.entries())
        passed.set(parameter, [...(passed.get(parameter) ?? []), e.args[i]]);
    }
  }
  return passed;
}

/** Returns the parts of an expression, and the definition or the arguments that its name stands for. */
export function inputsOf(e: QuintExpr, binders: Reached["binders"], passed: PassedArguments): readonly QuintExpr[] {
  const binder = binders.get(e);
  return [...childrenOf(e), ...((binder && passed.get(binder)) ?? []), definedAs(binder) ?? []].flat();
}

/** Returns the expressions that `isSource` accepts, and all that have one of them as an input, at any depth. Arguments
 *  count as inputs only of the uses of parameters that `flows` accepts. */
export function spread(
  { uses, binders }: Reached,
  passed: PassedArguments,
  isSource: (e: QuintExpr) => boolean,
  flows: (use: QuintExpr) => boolean = () => true,
): ReadonlySet<QuintExpr> {
  const found = new Set([...uses.keys()].filter(isSource));
  const none: PassedArguments = new Map();
  const isReached = (e: QuintExpr): boolean =>
    inputsOf(e, binders, flows(e) ? passed : none).some((input) => found.has(input));
  for (let size = 0; size < found.size;) {
    size = found.size;
    for (const e of uses.keys()) if (!found.has(e) && isReached(e)) found.add(e);
  }
  return found;
}
