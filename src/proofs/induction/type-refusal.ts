import { NotLifted, tooLarge } from "../../../encodings/first-order/lifted.ts";
import type { Problem } from "../../core/ir/ir.ts";
import { createEvaluator } from "../../semantics/evaluator/index.ts";
import { assumedBy, untypedVariables } from "./candidate-states.ts";
import type { InductOptions } from "./check-inductive.ts";
import { firstOrderObligations } from "./first-order-obligations.ts";
import type { Obligation } from "./obligation.ts";

/** Marks the obligations of a failed induction that hold only up to a size, if the types of the candidate have no first-order encoding. No
 *  further lemma can then give a proof, which the user should learn in the first round. */
export async function withTypeRefusal(
  obligations: readonly Obligation[],
  problem: Problem,
  options: InductOptions,
): Promise<readonly Obligation[]> {
  const isBounded = ({ size }: Obligation): boolean => size !== undefined;
  const isTyped = untypedVariables(problem.program, assumedBy(options)).length === 0;
  if (!isTyped || !obligations.some(isBounded) || obligations.some((o) => o.refusal !== undefined)) return obligations;
  try {
    await firstOrderObligations(problem, options, createEvaluator(problem.program)).hypothesis();
    return obligations;
  } catch (error) {
    if (!(error instanceof NotLifted)) throw error;
    if (error.message === tooLarge) return obligations;
    const refusal = { reason: error.message, ...(error.span && { span: error.span }) };
    return obligations.map((o) => (isBounded(o) ? { ...o, refusal } : o));
  }
}
