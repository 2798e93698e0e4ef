import type { Application, QuintExpr } from "./quint-ir.ts";

/**
 * Recognizes Quint's idiom for a set of records, `tuples(A, B).map(((a, b)) => { f: a, g: b })`, and returns each field
 * with its set. Translated as `[f : A, g : B]`, it need not be enumerated and may be infinite. Returns null unless the
 * fields are exactly the components of the tuple, each used once.
 */
export function recordSet({ args: [product, lambda] }: Application): ReadonlyMap<string, QuintExpr> | null {
  if (product?.kind !== "app" || product.opcode !== "tuples" || lambda?.kind !== "lambda") return null;
  const tuple = lambda.params.at(0)?.name;
  const components = new Map<string, number>();
  /** Returns the index from 0 of the tuple's component that `e` is: `tuple._1`, or a name for it. */
  const componentOf = (e: QuintExpr | undefined): number | undefined => {
    if (e?.kind === "name") return components.get(e.name);
    if (e?.kind !== "app" || e.opcode !== "item") return undefined;
    const [whole, index] = e.args;
    return whole?.kind === "name" && whole.name === tuple && index?.kind === "int"
      ? Number(index.value) - 1
      : undefined;
  };
  // the compiler turns the pattern `(a, b)` into one `let` for each component
  let body = lambda.expr;
  for (; body.kind === "let"; body = body.expr) {
    const index = componentOf(body.opdef.expr);
    if (index === undefined || body.opdef.name === tuple) return null;
    components.set(body.opdef.name, index);
  }
  if (body.kind !== "app" || body.opcode !== "Rec" || body.args.length !== 2 * product.args.length) return null;
  const fields = new Map<string, QuintExpr>();
  // the arguments of Rec alternate between labels and values
  for (let i = 0; i < body.args.length; i += 2) {
    const label = body.args[i];
    const component = componentOf(body.args[i + 1]);
    const set = component === undefined ? undefined : product.args[component];
    if (label.kind === "str" && set !== undefined) fields.set(label.value, set);
  }
  return new Set(fields.values()).size === product.args.length && fields.size > 1 ? fields : null;
}
