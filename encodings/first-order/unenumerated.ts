// Decides which constant sets the first-order encoding with arithmetic describes by their structure, instead of
// evaluating them to a list of elements.
import { freeLocals } from "../../src/core/ir/free-locals.ts";
import type { Argument } from "../../src/core/ir/ir.ts";
import { mentionedVariables } from "../../src/core/ir/mentioned-variables.ts";
import { reaches } from "../../src/core/ir/reaches.ts";
import type { Value } from "../../src/core/value/index.ts";
import { EvaluationError, type Evaluator } from "../../src/semantics/evaluator/index.ts";

/** A longer interval is encoded by its bounds. */
const maxInterval = 32;

/** Evaluates a constant expression. Returns null if it is not constant, or if its evaluation fails. */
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
    if (low === null || high === null) return false;
    const isShort = typeof low === "number" && Number(high) - Number(low) <= maxInterval;
    return !isShort;
  });
  return (e) => test(evaluator.program, e);
}

/** Returns a test for the constant expressions that are encoded by their structure, because they may be too large to
 *  enumerate. Both encodings are exact. */
export function unenumerated(evaluator: Evaluator): (e: Argument) => boolean {
  const { program } = evaluator;
  const isWide = mentionsWideSet(evaluator);
  // the constructors of types: record sets, products, powersets, function sets, and unions with one of them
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
