// Environments for the value-flow analysis, which inlines operators: each local stands for an expression in its own
// scope, or for the possible values (`Flow`) of a bound variable.
import type { Argument, Expr, LocalDefinition, LocalId, Parameter, Program } from "../../core/ir/ir.ts";
import type { Flow } from "./flow.ts";

/** An expression with the meaning of its locals. */
export interface Closure {
  readonly expr: Expr;
  readonly scope: FlowScope | null;
}

/** The meaning of a local. Arguments are passed by name, so most are expressions. */
export type Meaning =
  | ({ readonly kind: "argument" | "definition"; readonly parameters: readonly Parameter[] } & Closure)
  /** A bound variable, whose values come from `source`. */
  | { readonly kind: "bound"; readonly flow: () => Flow; readonly source: Closure | null };

/** A linked list, innermost first. A local that it lacks is unknown. */
export interface FlowScope {
  readonly id: LocalId;
  readonly meaning: Meaning;
  readonly parent: FlowScope | null;
}

export function lookup(id: LocalId, scope: FlowScope | null): Meaning | null {
  let entry = scope;
  while (entry !== null && entry.id !== id) entry = entry.parent;
  return entry?.meaning ?? null;
}

/** Adds a bound variable. `flow` is a function, because the values grow as the analysis proceeds. */
export function withBound(id: LocalId, flow: () => Flow, source: Closure | null, parent: FlowScope | null): FlowScope {
  return { id, meaning: { kind: "bound", flow, source }, parent };
}

/** Adds LET definitions. Recursive ones are left out, so their results are unknown. */
export function withDefinitions(definitions: readonly LocalDefinition[], outer: FlowScope | null): FlowScope | null {
  let scope = outer;
  for (const { id, parameters, body, recursive } of definitions)
    if (!recursive) scope = { id, meaning: { kind: "definition", parameters, expr: body, scope }, parent: scope };
  return scope;
}

/** The body of the definition or parameter that `expr` refers to, with its arguments bound. Null for any other
 *  expression, and for a recursive definition. */
export function unfold(program: Program, expr: Expr, scope: FlowScope | null): Closure | null {
  if (expr.kind === "apply") {
    const { body, parameters, recursive } = program.definitions[expr.definition];
    return recursive ? null : { expr: body, scope: withArguments(parameters, expr.arguments, scope, null) };
  }
  const meaning = expr.kind === "local" || expr.kind === "apply-local" ? lookup(expr.id, scope) : null;
  if (meaning === null || meaning.kind === "bound") return null;
  if (expr.kind !== "apply-local") return meaning;
  return { expr: meaning.expr, scope: withArguments(meaning.parameters, expr.arguments, scope, meaning.scope) };
}

/** Extends the scope `callee` with parameters whose arguments are evaluated in the scope `caller`. */
function withArguments(
  parameters: readonly Parameter[],
  args: readonly Argument[],
  caller: FlowScope | null,
  callee: FlowScope | null,
): FlowScope | null {
  let parent = callee;
  parameters.forEach(({ id }, i) => {
    const argument = args[i];
    const meaning: Meaning =
      argument.kind === "lambda"
        ? { kind: "argument", parameters: argument.parameters, expr: argument.body, scope: caller }
        : { kind: "argument", parameters: [], expr: argument, scope: caller };
    parent = { id, meaning, parent };
  });
  return parent;
}
