import { absurd } from "../../base/invariant.ts";
import { noSpan } from "../../base/span.ts";
import type { Diagnostic } from "../../core/diagnostic/index.ts";
import { engineDiagnostic } from "../../semantics/verdict/catalogue.ts";
import type { Evidence } from "../../semantics/verdict/evidence.ts";
import { type Fact, factsIn } from "../../semantics/verdict/fact.ts";
import { runDiagnostic } from "./catalogue.ts";

/** Returns the warning that reports a fact. */
export function warningOf(fact: Fact): Diagnostic {
  switch (fact.kind) {
    case "lack":
      if (fact.of === "fair behaviour") {
        const warning = engineDiagnostic("W606", fact, fact.span);
        const hint = "fairness requires steps that Next forbids; make each fair action a subaction of Next";
        return fact.within === null ? { ...warning, hint } : warning;
      }
      return engineDiagnostic(fact.of === "initial state" ? "W601" : "W602", {}, fact.span);
    case "bad prefix":
      return engineDiagnostic("W617", fact, fact.span);
    case "crash":
      return runDiagnostic("W712", fact, noSpan);
    case "refuted encoding":
      return runDiagnostic("W717", fact, noSpan);
    case "refuted circuit":
      return engineDiagnostic("W630", { problem: fact.message }, noSpan);
    default:
      return absurd(fact);
  }
}

/** Returns the warnings of the facts that the evidence does not report yet. */
export function factWarnings(evidence: Pick<Evidence, "facts" | "warnings">): readonly Diagnostic[] {
  const isReported = ({ message, span }: Diagnostic): boolean =>
    evidence.warnings.some((one) => one.message === message && one.span.start === span.start);
  return factsIn(evidence)
    .map(warningOf)
    .filter((warning) => !isReported(warning));
}
