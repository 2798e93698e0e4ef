import type { Argument, Expr, Program } from "../../core/ir/ir.ts";
import { throughNames } from "../../core/ir/through-names.ts";

/**
 * Returns a formula that is true if the set is empty, or null if it never is. Unlike `S = {}`, the formula does not
 * enumerate an interval, a power set or a set of functions.
 */
export function emptinessOf(program: Program, set: Expr): Expr | null {
  const { span } = set;
  const isEmpty = (e: Expr): Expr => ({
    kind: "builtin",
    operator: "=",
    arguments: [e, { kind: "set", elements: [], span }],
    span,
  });
  const named = throughNames(program, set);
  if (named.kind === "set" && named.elements.length > 0) return null;
  if (named.kind !== "builtin") return isEmpty(set);
  if (["Int", "Nat", "Seq", "SUBSET"].includes(named.operator)) return null;
  if (named.operator === "..") {
    const [low, high] = named.arguments.map((bound) => integerOf(program, bound));
    const isInhabited = low !== null && high !== null && low <= high;
    return isInhabited ? null : { kind: "builtin", operator: ">", arguments: named.arguments, span };
  }
  const [domain, range] = named.arguments;
  if (named.operator !== "->" || domain.kind === "lambda" || range.kind === "lambda") return isEmpty(set);
  const noValues = emptinessOf(program, range);
  const hasKeys: Expr = { kind: "builtin", operator: "~", arguments: [isEmpty(domain)], span };
  return noValues === null ? null : { kind: "and", items: [noValues, hasKeys], span };
}

function integerOf(program: Program, e: Argument): number | bigint | null {
  const named = e.kind === "lambda" ? e : throughNames(program, e);
  const value = named.kind === "literal" ? named.value : null;
  return typeof value === "number" || typeof value === "bigint" ? value : null;
}
