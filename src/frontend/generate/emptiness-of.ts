import type { Argument, Expr, Program } from "../../core/ir/ir.ts";
import { throughNames } from "../../core/ir/through-names.ts";

/**
 * Returns a formula that is true exactly if `set` is empty, or null if its syntax shows that it never is. Unlike `S =
 * {}`, the formula does not enumerate an interval, a power set or a set of functions.
 */
export function emptinessOf(program: Program, set: Expr): Expr | null {
  const { span } = set;
  const isEmpty = (e: Expr): Expr => ({
    kind: "builtin",
    operator: "=",
    arguments: [e, { kind: "set", elements: [], span }],
    span,
  });
  const unfolded = throughNames(program, set);
  if (unfolded.kind === "set" && unfolded.elements.length > 0) return null;
  if (unfolded.kind !== "builtin") return isEmpty(set);
  if (["Int", "Nat", "Seq", "SUBSET"].includes(unfolded.operator)) return null;
  if (unfolded.operator === "..") {
    const [low, high] = unfolded.arguments.map((bound) => integerOf(program, bound));
    const isInhabited = low !== null && high !== null && low <= high;
    return isInhabited ? null : { kind: "builtin", operator: ">", arguments: unfolded.arguments, span };
  }
  // `[domain -> range]` is empty exactly if the range is empty and the domain is not
  const [domain, range] = unfolded.arguments;
  if (unfolded.operator !== "->" || domain.kind === "lambda" || range.kind === "lambda") return isEmpty(set);
  const noValues = emptinessOf(program, range);
  const hasKeys: Expr = { kind: "builtin", operator: "~", arguments: [isEmpty(domain)], span };
  return noValues === null ? null : { kind: "and", items: [noValues, hasKeys], span };
}

/** Returns the integer that `e` is or names; null if it is not a literal. */
function integerOf(program: Program, e: Argument): number | bigint | null {
  const unfolded = e.kind === "lambda" ? e : throughNames(program, e);
  const value = unfolded.kind === "literal" ? unfolded.value : null;
  return typeof value === "number" || typeof value === "bigint" ? value : null;
}
