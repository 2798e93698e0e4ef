// Builds the results of `simulate`. Walks cannot prove anything, so a run without an error (a "miss") is `unknown`.
import type { Diagnostic } from "../../core/diagnostic/diagnostic.ts";
import type { Problem } from "../../core/ir/ir.ts";
import { type WalkCoverage, coverageWarnings } from "../../semantics/verdict/walk-coverage.ts";
import { type Limit, LimitReached } from "../../runtime/index.ts";
import { constraintsOf, restrictionText } from "../../semantics/verdict/restriction.ts";
import { isCounterexample, type Verdict } from "../../semantics/verdict/verdict.ts";
import { type EngineDetails, type Evidence, evidenceOf } from "../../semantics/verdict/evidence.ts";

export type SimulateResult = Evidence<SimulateDetails>;

interface SimulateDetails extends EngineDetails {
  readonly coverage: WalkCoverage;
  /** Whether the walks ran until their budget or a limit ended them, before they had enough errors. */
  readonly isMiss: boolean;
}

/** Returns the report of walks that ended with these findings. */
export function reportOf(
  findings: readonly Verdict[],
  coverage: WalkCoverage,
  warnings: readonly Diagnostic[],
): SimulateResult {
  const { walks, generated, longest } = coverage;
  const stats = { solverSeconds: 0, terms: 0, generated, walks };
  const first = findings.at(0);
  const depth = first !== undefined && isCounterexample(first) ? first.trace.states.length - 1 : longest;
  return {
    ...evidenceOf(findings),
    warnings,
    depth,
    engine: "random-walks",
    solver: "none",
    stats,
    details: { coverage, isMiss: false },
  };
}

/** Returns the report of walks with these verdicts. `violations` is the number of minimized counterexamples among them,
 *  or undefined if the search was for a single error. */
export function errorsReport(
  verdicts: readonly Verdict[],
  coverage: WalkCoverage,
  warnings: readonly Diagnostic[],
  violations: number | undefined,
): SimulateResult {
  if (violations === undefined) return reportOf(verdicts.slice(0, 1), coverage, warnings);
  const report = reportOf(verdicts, coverage, warnings);
  return { ...report, stats: { ...report.stats, violations } };
}

/** Returns the report of walks that found no error. `limit` is the limit that stopped them, or null if they used their
 *  whole budget. */
export function missReport(
  problem: Problem,
  limit: Limit | null,
  coverage: WalkCoverage,
  warnings: readonly Diagnostic[],
): SimulateResult {
  const { walks, untaken } = coverage;
  const constraints = constraintsOf(problem);
  const within = constraints.length === 0 ? "" : ` within ${restrictionText(constraints)}`;
  const detail = `no error in ${walks} random ${walks === 1 ? "walk" : "walks"}${within} (this is not a proof)`;
  const verdict: Verdict =
    limit === null
      ? { kind: "unknown", depth: -1, reason: "incomplete", cause: "walks", detail }
      : new LimitReached(limit).verdict(-1);
  return {
    ...reportOf([verdict], coverage, [...warnings, ...coverageWarnings(coverage)]),
    details: { coverage, untaken, isMiss: true },
  };
}
