import type { Expr, NamedExpr, Program } from "./ir.ts";

/**
 * Splits the next-state relation into actions, each named after the innermost definition that it comes from. Their
 * disjunction is equivalent to `next`: only \/ is split, and each disjunct keeps the quantifiers and arguments around
 * it. Returns a single action if `next` is not a disjunction.
 */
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

/** Returns the disjuncts of `e`, which occurs in the definition called `name`. */
function partsOf(program: Program, e: Expr, name: string): readonly Part[] {
  if (e.kind === "or") return e.items.flatMap((item) => partsOf(program, item, name));
  if (e.kind === "exists")
    return partsOf(program, e.body, name).map((part) => ({ ...part, expr: { ...e, body: part.expr } }));
  if (e.kind !== "apply") return [{ name, expr: e }];
  const definition = program.definitions[e.definition];
  const values = e.arguments.filter((argument) => argument.kind !== "lambda");
  if (definition.recursive || values.length < e.arguments.length) return [{ name, expr: e }];
  const parts = partsOf(program, definition.body, definition.name);
  // a single action keeps its call, so that traces still show its name and arguments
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
