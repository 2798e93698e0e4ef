import type { Expr, LocalDefinition, Program } from "./ir.ts";

/** Returns an application as a LET of its arguments around the operator's body; null if the operator is recursive or
 *  takes an operator. */
export function asLet(program: Program, e: Extract<Expr, { kind: "apply" }>): Expr | null {
  const { parameters, body, recursive } = program.definitions[e.definition];
  const definitions = e.arguments.flatMap((a, i): LocalDefinition[] =>
    a.kind === "lambda" ? [] : [{ ...parameters[i], parameters: [], body: a, recursive: false, span: a.span }],
  );
  if (recursive || definitions.length < parameters.length) return null;
  return definitions.length === 0 ? body : { kind: "let", definitions, body, span: e.span };
}
