import { freeLocals } from "../../core/ir/free-locals.ts";
import type { Argument } from "../../core/ir/ir.ts";
import { mentionedVariables } from "../../core/ir/mentioned-variables.ts";
import { reaches } from "../../core/ir/reaches.ts";
import type { Value } from "../../core/value/index.ts";
import { EvaluationError, type Evaluator } from "../explicit/index.ts";

/** A longer interval is encoded by its bounds. */
const maxInterval = 32;

/** Null: the expression is not constant, or has no value. */
function constantOf(evaluator: Evaluator, e: Argument): Value | null {
  if (e.kind === "lambda" || freeLocals(e).size > 0 || mentionedVariables(evaluator.program, e).size > 0) return null;
  try {
    return evaluator.constant(e);
  } catch (error) {
    if (error instanceof EvaluationError) return null;
    throw error;
  }
}

/** Returns a test for the expressions that mention Nat, Int, Seq or a long constant interval. */
export function mentionsWideSet(evaluator: Evaluator): (e: Argument) => boolean {
  const test = reaches((e) => {
    if (e.kind !== "builtin") return false;
    if (e.operator !== "..") return e.operator === "Nat" || e.operator === "Int" || e.operator === "Seq";
    const [low, high] = e.arguments.map((bound) => constantOf(evaluator, bound));
    return low !== null && high !== null && !(Number(high) - Number(low) <= maxInterval && typeof low === "number");
  });
  return (e) => test(evaluator.program, e);
}

/** Returns a test for the constant expressions that are encoded by their structure, because they may be too large to
 *  enumerate. Both encodings are exact. */
export function unenumerated(evaluator: Evaluator): (e: Argument) => boolean {
  const { program } = evaluator;
  const isWide = mentionsWideSet(evaluator);
  const isType = (e: Argument): boolean => {
    if (e.kind === "apply") {
      const { recursive, body } = program.definitions[e.definition];
      return !recursive && isType(body);
    }
    if (e.kind !== "builtin") return e.kind === "record-set" || e.kind === "product";
    if (e.operator === "\\union") return e.arguments.some(isType);
    return e.operator === "SUBSET" || e.operator === "->";
  };
  return (e) => isWide(e) || isType(e);
}
