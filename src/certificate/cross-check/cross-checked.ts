import { freeSets } from "../../eval/first-order/free-sets.ts";
import { assumptionsHold, sampleBehaviours, sampleOf, testClaim } from "./index.ts";
import { errorIn, type Evidence, proofIn } from "../../eval/verdict/evidence.ts";
import type { Problem } from "../../core/ir/ir.ts";
import { makeSet, modelValue } from "../../core/value/index.ts";
import { withValues } from "../../transforms/resize/with-values.ts";
import { decides, obligationsIn, strongest } from "../../eval/verdict/coverage.ts";
import { evaluation } from "../../eval/verdict/obligation.ts";

/**
 * Tests the report's proof or complete search, if it has one, against random behaviours of the configured model, and
 * returns the report. A proof for any size is also tested on a slightly larger model. Throws `Disagreement` if a
 * behaviour contradicts the claim. `claimed` is the same model with only the checks that the proof covers.
 */
export function crossChecked<R extends Evidence>(
  problem: Problem,
  report: R,
  run: { readonly crossCheck: boolean },
  claimed = problem,
): R {
  const proof = strongest(report.covered, evaluation);
  if (proof?.extent !== "all" || !decides(proof, evaluation) || !run.crossCheck) return report;
  const sample = sampleOf(problem);
  const crossCheckedStates = testClaim(claimed, sample, {
    temporal: obligationsIn(report.covered).flatMap(({ kind, name }) => (kind === "temporal" ? [name] : [])),
    untaken: report.details.untaken,
  });
  const larger = enlarged(claimed, proofIn(report)?.anySize?.sets ?? []);
  if (larger !== null) testClaim(larger, sampleBehaviours(larger), {});
  return errorIn(report) === undefined ? { ...report, stats: { ...report.stats, crossCheckedStates } } : report;
}

/**
 * Returns the problem with one more element in each of these sets. Returns null if there are no sets, or if the
 * assumptions are not known to allow that size.
 */
function enlarged(problem: Problem, names: readonly string[]): Problem | null {
  if (names.length === 0) return null;
  const values = freeSets(problem.program)
    .filter(({ name }) => names.includes(name))
    .map(({ name, definition, elements }) => {
      const added = `another ${name}`; // not an identifier, so no configuration has it
      const element = typeof elements[0] === "string" ? added : modelValue(added);
      return [definition, makeSet([...elements, element])] as const;
    });
  const larger = { ...problem, program: withValues(problem.program, new Map(values)), checkDeadlock: false };
  return assumptionsHold(larger) ? larger : null;
}
