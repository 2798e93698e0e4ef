import type { Definition, Program } from "../../core/ir/ir.ts";
import type { Value } from "../../core/value/value.ts";
import { constantValues } from "../../semantics/problem/constant-values.ts";

/** Returns the value of a constant definition without parameters. Null for any other definition, and if the evaluation
 *  fails or exceeds its budget. */
export function definitionValue(
  program: Program,
  { level, parameters, body }: Definition,
  workSeconds: number,
): Value | null {
  const isConstant = level === 0 && parameters.length === 0;
  return isConstant ? constantValues(program, workSeconds)(body) : null;
}
