import type { Application, QuintExpr } from "./quint-ir.ts";

/** Recognizes Quint's idiom for a set of records, `tuples(A, B).map(((a, b)) => { f: a, g: b })`, and returns each field with
 *  its set. As `[f : A, g : B]` it need not be enumerated, and may be infinite. Precondition: the fields are the components
 *  of the tuple, each exactly once; otherwise the result is null. */
export function recordSet({ args: [product, lambda] }: Application): ReadonlyMap<string, QuintExpr> | null {
  if (product?.kind !== "app" || product.opcode !== "tuples" || lambda?.kind !== "lambda") return null;
  const tuple = lambda.params.at(0)?.name;
  const components = new Map<string, number>();
  const componentOf = (e: QuintExpr | undefined): number | undefined => {
    if (e?.kind === "name") return components.get(e.name);
    if (e?.kind !== "app" || e.opcode !== "item") return undefined;
    const [whole, index] = e.args;
    return whole?.kind === "name" && whole.name === tuple && index?.kind === "int"
      ? Number(index.value) - 1
      : undefined;
  };
  let body = lambda.expr;
  for (; body.kind === "let"; body = body.expr) {
    const index = componentOf(body.opdef.expr);
    if (index === undefined || body.opdef.name === tuple) return null;
    components.set(body.opdef.name, index);
  }
  if (body.kind !== "app" || body.opcode !== "Rec" || body.args.length !== 2 * product.args.length) return null;
  const fields = new Map<string, QuintExpr>();
  for (let i = 0; i < body.args.length; i += 2) {
    const [label, set] = [body.args[i], product.args[componentOf(body.args[i + 1]) ?? -1]];
    if (label.kind === "str" && set !== undefined) fields.set(label.value, set);
  }
  return new Set(fields.values()).size === product.args.length && fields.size > 1 ? fields : null;
}
