// The result of mutation testing. A mutant is the spec with one small change. It is "killed" if it violates a property,
// and it "survives" if all properties hold. An "open" mutant is one that is undecided or pending.
import type { Verdict } from "../../semantics/verdict/verdict.ts";
import type { ListedMutation } from "../../frontend/mutation/list-mutations.ts";
import { isScored } from "../../frontend/mutation/operators.ts";

/**
 * The statuses of a mutant. "equivalent": it survived, and changes no reachable step except stuttering. "pending": the
 * run ended before it was checked.
 */
export const mutantStatuses = [
  "killed",
  "survived",
  "equivalent",
  "deadlock",
  "evaluation-error",
  "undecided",
  "pending",
] as const;

export type MutantStatus = (typeof mutantStatuses)[number];

export interface Mutant extends ListedMutation {
  /** Counted from 1, in the order of the source; those of IF conditions come last. */
  readonly id: number;
  readonly status: MutantStatus;
  /** With the replayed trace, the proof, or the depth covered. Null while it is pending. */
  readonly verdict: Verdict | null;
  /** The properties that its trace violates; "Assert" for an assertion. */
  readonly killedBy: readonly string[];
  /** The mutant whose trace kills this one too. */
  readonly traceOf?: number;
}

export interface MutationReport {
  readonly mutants: readonly Mutant[];
  /** The invariants and temporal properties of the model. */
  readonly properties: readonly string[];
  /** The required mutation score, in percent. */
  readonly threshold?: number;
}

/** Returns the mutants that have one of these statuses. */
export function withStatus({ mutants }: MutationReport, ...statuses: MutantStatus[]): readonly Mutant[] {
  return mutants.filter(({ status }) => statuses.includes(status));
}

/** Returns the report without the mutants of IF conditions, on which no score, threshold or exit code depends. */
export const scoredPart = (report: MutationReport): MutationReport => ({
  ...report,
  mutants: report.mutants.filter(isScored),
});

/** Returns the percentage of killed mutants among the killed, surviving and open ones; null if there are none. */
export function mutationScore(whole: MutationReport): number | null {
  const report = scoredPart(whole);
  const scored = withStatus(report, "killed", "survived", "undecided", "pending").length;
  return scored === 0 ? null : (100 * withStatus(report, "killed").length) / scored;
}

/** Returns the properties that no killing trace violates; none while they might still kill an open mutant. */
export function idleProperties(report: MutationReport): readonly string[] {
  if (withStatus(scoredPart(report), "undecided", "pending").length > 0) return [];
  return report.properties.filter((name) => !report.mutants.some(({ killedBy }) => killedBy.includes(name)));
}

/** "failed": the score stays below the threshold whatever the open mutants turn out to be. Without a threshold, a run
 *  passes once every mutant was checked. */
export function outcomeOfMutation(whole: MutationReport): "passed" | "failed" | "unknown" {
  const report = scoredPart(whole);
  const { threshold } = report;
  if (threshold === undefined) return withStatus(report, "pending").length === 0 ? "passed" : "unknown";
  const score = mutationScore(report);
  if (score === null) return "unknown";
  if (score >= threshold) return "passed";
  const killedAtBest = withStatus(report, "killed", "undecided", "pending").length;
  const scored = killedAtBest + withStatus(report, "survived").length;
  return 100 * killedAtBest < threshold * scored ? "failed" : "unknown";
}
