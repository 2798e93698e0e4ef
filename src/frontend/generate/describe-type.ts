import { invariant } from "../../base/invariant.ts";
import { call, local } from "../../core/ir/build.ts";
import type { BoundVariable, Expr, LocalId, Program } from "../../core/ir/ir.ts";
import { printValue } from "../../core/value/index.ts";
import { printExpression } from "../print/index.ts";
import type { StateType } from "../types/state-type.ts";
import { typeSet, type TypeSetOptions } from "../types/type-set.ts";

/** A set as an expression, and as text for a note. */
export interface Described {
  readonly expr: Expr;
  readonly text: string;
}

/** The operators of standard modules that `typeSet` uses. */
const standardNames = ["Int", "Seq", "Len", "Cardinality", "\\leq"] as const;

/**
 * Returns the set of a type's values, from which `Gen` chooses, and its text for the note that tells the user so. The
 * text is printed as if only the standard operators were in scope. A size that is not a literal is shown as `n`.
 */
export function describeType(
  program: Program,
  type: StateType,
  { maxSize, span }: Pick<TypeSetOptions, "maxSize" | "span">,
  fresh: () => LocalId,
): Described {
  const bound = (name: string): BoundVariable => ({ id: fresh(), name, tuple: null });
  const setWith = (size?: Expr): Expr => typeSet(type, { standard: call, bound, maxSize: size, span });
  const sizeVariable = bound("n");
  const shownSize = maxSize === undefined || maxSize.kind === "literal" ? maxSize : local(sizeVariable);
  const library = new Map(standardNames.map((name) => [name, { module: "", name, access: "visible" } as const]));
  const namespace = { ...program.namespace, taken: new Set<string>(), library };
  const printed = printExpression({ ...program, variables: [], namespace }, setWith(shownSize), {
    width: Infinity,
    locals: new Map([[sizeVariable.id, sizeVariable.name]]),
    nameOf: printValue,
  });
  invariant(printed.kind === "printed", "a type has only standard operators and literals");
  return { expr: setWith(maxSize), text: printed.text };
}
