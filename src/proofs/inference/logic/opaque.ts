import { local } from "../../../core/ir/build.ts";
import { hasEffect } from "../../../core/ir/effects.ts";
import { expressionKey } from "../../../core/ir/expression-key.ts";
import { freeLocals } from "../../../core/ir/free-locals.ts";
import type { Expr, LocalId, Program } from "../../../core/ir/ir.ts";
import { mapParts } from "../../../core/ir/map-parts.ts";
import { mentionedVariables } from "../../../core/ir/mentioned-variables.ts";
import { reaches } from "../../../core/ir/reaches.ts";
import { hashValue } from "../../../core/value/index.ts";
import { levelOf } from "../../../frontend/lower/levels.ts";
import type { Opaque } from "./node.ts";

/** An opaque term has at most this many parameters. */
export const maxParameters = 12;

const mentionsEnabled = reaches((e) => e.kind === "enabled");
const reading: ReadonlySet<Expr["kind"]> = new Set(["local", "variable", "select", "apply", "apply-local", "prime"]);

/**
 * Splits an expression into an opaque template and the subexpressions that are its arguments. These are the operands of
 * its outermost operator, and what it reads further inside: `CHOOSE k \in S : log[n][k] = 0` has the arguments `S` and
 * `log[n]`. Returns null if the template would be an action, have an effect, or depend on a local operator.
 */
export function abstracted(
  program: Program,
  e: Expr,
): { readonly opaque: Opaque; readonly args: readonly Expr[] } | null {
  const outer = freeLocals(e);
  const args: Expr[] = [];
  // under ENABLED, a variable is not just a value
  const mayExtract = (part: Expr, isOperand: boolean): boolean =>
    mentionsEnabled(program, e) ? part.kind === "local" : isOperand || reading.has(part.kind);
  const extract = (part: Expr, isOperand: boolean): Expr => {
    const locals = [...freeLocals(part).keys()];
    if (locals.length === 0 && levelOf(program, part) === 0) return part;
    if (!locals.every((id) => outer.has(id)) || !mayExtract(part, isOperand))
      return mapParts(part, (inner) => extract(inner, false));
    return local({ id: parameterId(args.push(part) - 1), name: "argument" });
  };
  const expr = mapParts(e, (part) => extract(part, e.kind === "apply" || e.kind === "builtin"));
  const parameters = args.map((_, i) => parameterId(i));
  const isClosed = [...freeLocals(expr).keys()].every((id) => parameters.includes(id));
  if (!isClosed || args.length > maxParameters || levelOf(program, expr) > 1 || hasEffect(program, expr)) return null;
  const variables = [...mentionedVariables(program, expr)];
  return { opaque: { hash: hashValue(expressionKey(expr)), expr, parameters, variables }, args };
}

/** No local of a program is negative. */
const parameterId = (index: number): LocalId => (-1 - index) as LocalId; // the brand's constructor
