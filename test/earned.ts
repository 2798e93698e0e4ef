// Imaginary engines, described by the verdict that their evidence has.
import type { Evidence } from "../src/semantics/verdict/evidence.ts";
import { evidenceOf } from "../src/semantics/verdict/evidence.ts";
import type { ObligationId } from "../src/semantics/verdict/obligation.ts";
import type { Claim, Earned, Verdict } from "../src/semantics/verdict/verdict.ts";
import { migrateCoverage, migrateFindings } from "../src/commands/jobs/migrate-answer.ts";

/** Returns the claim as a verdict, to compare with or to print. */
export const earned = <C extends Claim>(claim: C): C & Earned => claim as C & Earned;

/** Returns evidence with this verdict, about the checks that it names and those of `asked`. */
export function evidenceFor(verdict: Verdict, asked: readonly ObligationId[] = []): Evidence {
  const named: readonly ObligationId[] = [
    ...(verdict.kind === "proved" ? verdict.properties : []).map(
      (name) => ({ kind: name === "no deadlock" ? "deadlock" : "invariant", name }) as const,
    ),
    ...("temporal" in verdict ? (verdict.temporal ?? []) : []).map((name) => ({ kind: "temporal", name }) as const),
  ];
  const evidence = { ...evidenceOf([]), ...migrateFindings([verdict]) };
  return { ...evidence, covered: migrateCoverage([verdict], evidence, [...named, ...asked]) };
}
