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

const standardNames = ["Int", "Seq", "Len", "Cardinality", "\\leq"] as const;

/** Returns the set of a type's values. The text ignores the spec's names, and calls a computed size `n`. */
export function describeType(
  program: Program,
  type: StateType,
  { maxSize, span }: Pick<TypeSetOptions, "maxSize" | "span">,
  fresh: () => LocalId,
): Described {
  const bound = (name: string): BoundVariable => ({ id: fresh(), name, tuple: null });
  const setWith = (size?: Expr): Expr => typeSet(type, { standard: call, bound, maxSize: size, span });
  const n = bound("n");
  const library = new Map(standardNames.map((name) => [name, { module: "", name, access: "visible" } as const]));
  const printed = printExpression(
    { ...program, variables: [], namespace: { ...program.namespace, taken: new Set(), library } },
    setWith(maxSize === undefined || maxSize.kind === "literal" ? maxSize : local(n)),
    { width: Infinity, locals: new Map([[n.id, n.name]]), nameOf: printValue },
  );
  invariant(printed.kind === "printed", "a type has only standard operators and literals");
  return { expr: setWith(maxSize), text: printed.text };
}
