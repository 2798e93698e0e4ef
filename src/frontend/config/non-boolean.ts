import { builtin } from "../../core/ir/builtins.ts";
import type { Expr, Program } from "../../core/ir/ir.ts";
import type { Sort } from "../../core/ir/sort.ts";
import { unfoldFully } from "./part.ts";

const mayBeBoolean: ReadonlySet<Sort["kind"]> = new Set<Sort["kind"]>(["anything", "boolean", "letter"]);

/** What the value of a formula without parameters plainly is, when that is not a Boolean ("a set", "a record"); null where
 *  only evaluation can tell. Looks through names, not into branches. */
export function nonBooleanKind(program: Program, e: Expr): string | null {
  const { expr } = unfoldFully(program, { expr: e, frames: [] });
  switch (expr.kind) {
    case "literal":
      return typeof expr.value === "boolean" ? null : "a value of another kind";
    case "set":
    case "filter":
    case "map":
    case "record-set":
    case "product":
      return "a set";
    case "tuple":
      return "a tuple";
    case "record":
      return "a record";
    case "function":
    case "except":
      return "a function";
    case "builtin":
      return mayBeBoolean.has(builtin(expr.operator).gives.kind) ? null : `the value of '${expr.operator}'`;
    default:
      return null;
  }
}
