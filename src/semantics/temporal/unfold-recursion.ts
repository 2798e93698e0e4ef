import { readsPosition } from "./reads-position.ts";
import { freeLocals } from "../../core/ir/free-locals.ts";
import type { Expr } from "../../core/ir/ir.ts";
import type { Value } from "../../core/value/value.ts";
import { close, defining, type Frame, type Part } from "../../frontend/config/part.ts";
import { levelOf } from "../../frontend/lower/levels.ts";
import type { Evaluator } from "../evaluator/index.ts";

const maxDepth = 100;

/** For the frames of a recursive call, the number of calls that are open. */
const depths = new WeakMap<Frame, number>();

/**
 * Takes one step in the expansion of a recursive temporal formula, such as
 * `AtMost(n) == IF n = 0 THEN []~P ELSE [](P => [](~P => AtMost(n - 1)))`. A call with constant arguments becomes its
 * body, and an IF with a constant condition becomes that branch, which ends the recursion. Returns null for any other
 * formula, and for a call that is nested too deeply. Throws `EvaluationError` if such a constant has no value.
 */
export function unfoldRecursion(evaluator: Evaluator, { expr, frames }: Part): Part | null {
  const { program } = evaluator;
  const constantValue = (e: Expr): Value | null => {
    const closed = close({ expr: e, frames });
    const isConstant = levelOf(program, closed) === 0 && freeLocals(closed).size === 0;
    return isConstant && !readsPosition(program, closed) ? evaluator.constant(closed) : null;
  };
  const depth = Math.max(0, ...frames.map((frame) => depths.get(frame) ?? 0));
  if (expr.kind === "if" && depth > 0) {
    const truth = constantValue(expr.condition);
    return typeof truth === "boolean" ? { expr: truth ? expr.then : expr.else, frames } : null;
  }
  if (expr.kind !== "apply" || depth === maxDepth) return null;
  const { recursive, parameters, body } = program.definitions[expr.definition];
  if (!recursive || parameters.length === 0) return null;
  const inner: Frame[] = [];
  for (const [i, argument] of expr.arguments.entries()) {
    const value = argument.kind === "lambda" ? null : constantValue(argument);
    if (value === null) return null;
    inner.push(defining(parameters[i], { kind: "literal", value, span: argument.span }));
  }
  depths.set(inner[0], depth + 1);
  // the body mentions no local but its parameters, so the frames of the caller are dropped
  return { expr: body, frames: inner };
}
