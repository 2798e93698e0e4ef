import type { Expr, NamedExpr, Program } from "./ir.ts";

/**
 * Splits the next-state relation into actions, each named after the innermost definition that it comes from. Their
 * disjunction is equivalent to `next`: only \/ is split, and each disjunct keeps the quantifiers and arguments around
 * it. Returns a single action if `next` is not a disjunction.
 *
 * The calls in `inner` name their disjuncts even inside a conjunction, which is then distributed over them.
 */
export function splitNext(program: Program, next: Expr, inner: InnerActions = new Map()): readonly NamedExpr[] {
  const disjunctsByName = new Map<string, Expr[]>();
  for (const { name, expr } of disjunctsOf({ program, inner, isInner: false }, next, "Next"))
    disjunctsByName.set(name, [...(disjunctsByName.get(name) ?? []), expr]);
  return [...disjunctsByName].map(([name, items]) => ({
    name,
    expr: items.length === 1 ? items[0] : { kind: "or", items, span: next.span },
    span: items[0].span,
  }));
}

type Disjunct = Pick<NamedExpr, "name" | "expr">;

type InnerActions = ReadonlyMap<Expr, string>;

interface Splitting {
  readonly program: Program;
  readonly inner: InnerActions;
  /** Inside a conjunction, where only the calls in `inner` name a disjunct. */
  readonly isInner: boolean;
}

/** Distributes a conjunction over the disjuncts of its only item that has inner actions. */
function distributed(
  splitting: Splitting,
  e: Extract<Expr, { kind: "and" | "or" }>,
  name: string,
): readonly Disjunct[] {
  const split = e.items
    .map((item, i) => ({ i, parts: disjunctsOf({ ...splitting, isInner: true }, item, name) }))
    .filter(({ parts }) => parts.some((part) => part.name !== name));
  if (split.length !== 1) return [{ name, expr: e }];
  const [{ i, parts }] = split;
  return parts.map((part) => ({ ...part, expr: { ...e, items: e.items.with(i, part.expr) } }));
}

/** Returns the disjuncts of `e`, which occurs in the definition called `name`. */
function disjunctsOf(splitting: Splitting, e: Expr, name: string): readonly Disjunct[] {
  const { program, inner, isInner } = splitting;
  if (e.kind === "or") return e.items.flatMap((item) => disjunctsOf(splitting, item, name));
  if (e.kind === "exists" || (e.kind === "let" && inner.size > 0))
    return disjunctsOf(splitting, e.body, name).map((part) => ({ ...part, expr: { ...e, body: part.expr } }));
  if (e.kind === "and" && inner.size > 0) return distributed(splitting, e, name);
  if (e.kind !== "apply" || (isInner && !inner.has(e))) return [{ name, expr: e }];
  const definition = program.definitions[e.definition];
  const values = e.arguments.filter((argument) => argument.kind !== "lambda");
  const takesOperator = values.length < e.arguments.length;
  if (definition.recursive || takesOperator) return [{ name, expr: e }];
  const own = inner.get(e) ?? definition.name;
  const parts = disjunctsOf(splitting, definition.body, own);
  // a single action keeps its call, so that traces still show its name and arguments
  if (parts.every((part) => part.name === own)) return [{ name: own, expr: e }];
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
