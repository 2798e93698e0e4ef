import type { Certificate } from "../invariant/certificate-module.ts";
import { type TheoremModule, theoremModule } from "./theorem-module.ts";
import { claimedIntegers, claimedSets } from "../../../../encodings/first-order/claimed-sets.ts";
import { counterpartIn } from "../../../../encodings/first-order/free-sets.ts";
import { type Evidence, proofIn } from "../../../semantics/verdict/evidence.ts";
import { createEvaluator, EvaluationError } from "../../../semantics/evaluator/index.ts";
import { checksOf } from "../../../core/ir/checks-of.ts";
import type { NamedExpr, Problem } from "../../../core/ir/ir.ts";
import type { Model } from "../../../frontend/model/index.ts";
import type { AnySize } from "../../../semantics/verdict/verdict.ts";
import type { Claimed } from "./constant-facts.ts";
import { certificateText } from "../validate/certificate-text.ts";

/** Returns the constants of a claim about this problem. */
export const claimedIn = ({ program }: Problem, anySize: AnySize | undefined): Claimed => [
  ...claimedSets(program, anySize?.claim),
  ...claimedIntegers(program, anySize?.integers),
];

/**
 * Returns a TLAPS proof that `invariant` is inductive and implies the invariants in `implied`. Returns null if that is
 * known only for the configured sizes, or if the proof cannot be printed.
 */
export function theoremOf(
  model: Model,
  { program, init, next }: Problem,
  invariant: string,
  implied: readonly NamedExpr[],
  open: Claimed,
): TheoremModule | null {
  if (init === null || next === null || open.length === 0) return null;
  const names = implied.flatMap(({ name }) => (name === invariant ? [] : [name]));
  try {
    return theoremModule(model, { init, next, invariant, implied: names, open }, createEvaluator(program));
  } catch (error) {
    if (error instanceof EvaluationError) return null; // a configured name has no value that the proof could assume
    throw error;
  }
}

/** Returns the TLAPS proof, as `theoremOf` does, for the invariant of a certificate that `prove` found. */
export async function theoremOfCertificate(
  certificate: Certificate,
  problem: Problem,
  model: Model,
  report: Evidence,
): Promise<TheoremModule | null> {
  const anySize = proofIn(report)?.anySize;
  if (claimedIn(problem, anySize).length === 0) return null;
  const { readCertificate } = await import("../validate/read-certificate.ts"); // loads the parser
  const read = readCertificate(certificateText(certificate, problem, model), model.host);
  if (read.kind === "rejected") return null;
  const { again: parsedProblem, model: parsedModel } = read;
  return theoremOf(parsedModel, parsedProblem, certificate.invariant, checksOf(parsedProblem, "required", "state"), [
    ...claimedSets(problem.program, anySize?.claim).flatMap((set) => {
      const parsed = counterpartIn(parsedProblem.program, set);
      return parsed === undefined ? [] : [{ ...set, ...parsed }];
    }),
    ...claimedIntegers(parsedProblem.program, anySize?.integers),
  ]);
}
