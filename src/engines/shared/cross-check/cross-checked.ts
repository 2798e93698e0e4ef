import { type ClaimedSet, claimedSets } from "../../../../encodings/first-order/claimed-sets.ts";
import { listedQuorums } from "../../../../encodings/first-order/free-sets.ts";
import { sampleBehaviours, sampleOf, testAssumptions, testClaim } from "./index.ts";
import { errorIn, type Evidence, proofIn } from "../../../semantics/verdict/evidence.ts";
import type { DefId, Problem, Program } from "../../../core/ir/ir.ts";
import { makeSet, modelValue, printValue, type Value } from "../../../core/value/index.ts";
import { withValues } from "../../../../encodings/first-order/resize/with-values.ts";
import { decides, obligationsIn, strongest } from "../../../semantics/verdict/coverage.ts";
import { evaluation } from "../../../semantics/verdict/obligation.ts";

/**
 * Tests the report's proof or complete search, if it has one, against random behaviours of the configured model, and
 * returns the report. A proof for any size is also tested at its least size and a larger one. Throws `Disagreement`
 * if a behaviour contradicts the claim. `claimed` is the same model with only the checks that the proof covers.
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
  const sets = claimedSets(claimed.program, proofIn(report)?.anySize?.claim);
  for (const resize of sets.length === 0 ? [] : [smallest, enlarged]) {
    const resized = { ...claimed, program: resize(claimed.program, sets) };
    testAssumptions(resized);
    testClaim(resized, sampleBehaviours(resized), {});
  }
  return errorIn(report) === undefined ? { ...report, stats: { ...report.stats, crossCheckedStates } } : report;
}

/** Returns the program in which each of these sets has its least claimed size, and is its own only listed quorum. */
function smallest(program: Program, sets: readonly ClaimedSet[]): Program {
  const values = new Map<DefId, Value>();
  for (const set of sets) {
    const named = set.elements.filter((v) => set.contains.includes(printValue(v)));
    const kept = makeSet([...new Set([...named, ...set.elements])].slice(0, set.minSize));
    values.set(set.definition, kept);
    for (const { definition } of listedQuorums(program, [set])) values.set(definition, makeSet([kept]));
  }
  return withValues(program, values);
}

/** Returns the program with one more element in each of these sets. */
function enlarged(program: Program, sets: readonly ClaimedSet[]): Program {
  const values = sets.map(({ name, definition, elements }) => {
    const added = `another ${name}`; // not an identifier, so no configuration has it
    const element = typeof elements[0] === "string" ? added : modelValue(added);
    return [definition, makeSet([...elements, element])] as const;
  });
  return withValues(program, new Map(values));
}
