import { checksOf } from "../../../core/ir/checks-of.ts";
import { evaluatedParts, reachable } from "../../../core/ir/reachable.ts";
import { type Dispute, disputesIn } from "../../../frontend/value-flow/index.ts";
import type { PosedWitnesses } from "./pose-witnesses.ts";

/** Returns the expressions of the witnesses that may have a disputed value; see NOTE(disputed values). */
export function witnessDisputes({ problem }: PosedWitnesses): readonly Dispute[] {
  const formulas = checksOf(problem, "possible").map(({ expr }) => expr);
  const parts = new Set(formulas.flatMap((e) => [...reachable(e, (part) => evaluatedParts(part, problem.program))]));
  return disputesIn(problem).filter(({ expr }) => parts.has(expr));
}
