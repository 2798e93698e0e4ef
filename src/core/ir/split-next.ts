import type { Expr, NamedExpr, Program } from "./ir.ts";

/** The next-state relation as a disjunction of actions, each named after the innermost definition that it comes from. The
 *  disjunction of the parts is `next` itself: only \/ is taken apart, and the quantifiers and arguments around a disjunct
 *  stay around it. One part where `next` is not a disjunction. */
export function splitNext(program: Program, next: Expr): readonly NamedExpr[] {
  const found = new Map<string, Expr[]>();
  for (const { name, expr } of partsOf(program, next, "Next")) found.set(name, [...(found.get(name) ?? []), expr]);
  return [...found].map(([name, items]) => ({
    name,
    expr: items.length === 1 ? items[0] : { kind: "or", items, span: next.span },
    span: items[0].span,
  }));
}

type Part = Pick<NamedExpr, "name" | "expr">;

/** The disjuncts of `e`, which stands in the definition of this name. */
function partsOf(program: Program, e: Expr, name: string): readonly Part[] {
  if (e.kind === "or") return e.items.flatMap((item) => partsOf(program, item, name));
  if (e.kind === "exists")
    return partsOf(program, e.body, name).map((part) => ({ ...part, expr: { ...e, body: part.expr } }));
  if (e.kind !== "apply") return [{ name, expr: e }];
  const definition = program.definitions[e.definition];
  const values = e.arguments.filter((argument) => argument.kind !== "lambda");
  if (definition.recursive || values.length < e.arguments.length) return [{ name, expr: e }];
  const parts = partsOf(program, definition.body, definition.name);
  // one action: as it stands there, so that steps are still shown with its name and arguments
  if (parts.every((part) => part.name === definition.name)) return [{ name: definition.name, expr: e }];
  if (values.length === 0) return parts;
  const definitions = definition.parameters.map(({ id, name: parameter }, i) => ({
    id,
    name: parameter,
    parameters: [],
    body: values[i],
    recursive: false,
    span: e.span,
  }));
  return parts.map((part) => ({ ...part, expr: { kind: "let", definitions, body: part.expr, span: e.span } }));
}
