import { noSpan } from "../../base/span.ts";
import type { Value } from "../value/value.ts";
import type { Expr, Program } from "./ir.ts";

/** Returns the predicate that only this state satisfies: a conjunct `x = value` for each variable. */
export function isState(program: Program, values: readonly Value[]): Expr {
  const items = program.variables.map(
    ({ id }): Expr => ({
      kind: "builtin",
      operator: "=",
      arguments: [
        { kind: "variable", variable: id, span: noSpan },
        { kind: "literal", value: values[id], span: noSpan },
      ],
      span: noSpan,
    }),
  );
  return { kind: "and", items, span: noSpan };
}
