import type { Expr, LocalDefinition, Program } from "./ir.ts";

/**
 * Inlines an operator application: for `Op(x) == body`, `Op(a)` becomes `LET x == a IN body`. Returns null if the
 * operator is recursive or takes an operator as an argument.
 */
export function asLet(program: Program, e: Extract<Expr, { kind: "apply" }>): Expr | null {
  const { parameters, body, recursive } = program.definitions[e.definition];
  const definitions = e.arguments.flatMap((argument, i): LocalDefinition[] =>
    argument.kind === "lambda"
      ? []
      : [{ ...parameters[i], parameters: [], body: argument, recursive: false, span: argument.span }],
  );
  const takesOperator = definitions.length < parameters.length;
  if (recursive || takesOperator) return null;
  return definitions.length === 0 ? body : { kind: "let", definitions, body, span: e.span };
}
