import type { Expr, NamedExpr, Program } from "./ir.ts";

/**
 * Splits the next-state relation into actions, each named after the innermost definition that it comes from. Their
 * disjunction is equivalent to `next`: only \/ is split, and each disjunct keeps the quantifiers and arguments around
 * it. Returns a single action if `next` is not a disjunction.
 */
export function splitNext(program: Program, next: Expr): readonly NamedExpr[] {
  const disjunctsByName = new Map<string, Expr[]>();
  for (const { name, expr } of disjunctsOf(program, next, "Next"))
    disjunctsByName.set(name, [...(disjunctsByName.get(name) ?? []), expr]);
  return [...disjunctsByName].map(([name, items]) => ({
    name,
    expr: items.length === 1 ? items[0] : { kind: "or", items, span: next.span },
    span: items[0].span,
  }));
}

type Disjunct = Pick<NamedExpr, "name" | "expr">;

/** Returns the disjuncts of `e`, which occurs in the definition called `name`. */
function disjunctsOf(program: Program, e: Expr, name: string): readonly Disjunct[] {
  if (e.kind === "or") return e.items.flatMap((item) => disjunctsOf(program, item, name));
  if (e.kind === "exists")
    return disjunctsOf(program, e.body, name).map((part) => ({ ...part, expr: { ...e, body: part.expr } }));
  if (e.kind !== "apply") return [{ name, expr: e }];
  const definition = program.definitions[e.definition];
  const values = e.arguments.filter((argument) => argument.kind !== "lambda");
  const takesOperator = values.length < e.arguments.length;
  if (definition.recursive || takesOperator) return [{ name, expr: e }];
  const parts = disjunctsOf(program, definition.body, definition.name);
  // a single action keeps its call, so that traces still show its name and arguments
  if (parts.every((part) => part.name === definition.name)) return [{ name: definition.name, expr: e }];
  if (values.length === 0) return parts;
  // the disjuncts mention the parameters, so bind these to the arguments with a LET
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
