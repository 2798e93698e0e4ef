import { type ClaimedSet, claimedIntegers, claimedSets } from "../../../../encodings/first-order/claimed-sets.ts";
import { listedQuorums } from "../../../../encodings/first-order/free-sets.ts";
import { sampleBehaviours, sampleOf, testAssumptions, testClaim, withSmallChoices } from "./index.ts";
import { errorIn, type Evidence, proofIn } from "../../../semantics/verdict/evidence.ts";
import type { DefId, Problem, Program } from "../../../core/ir/ir.ts";
import { makeSet, printValue, type Value } from "../../../core/value/index.ts";
import type { IntegerConstant } from "../../../../encodings/first-order/open-constants.ts";
import { anotherElement } from "../../../../encodings/first-order/resize/resized-by.ts";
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
  const states = testClaim(claimed, sample, {
    temporal: obligationsIn(report.covered).flatMap(({ kind, name }) => (kind === "temporal" ? [name] : [])),
    untaken: report.details.untaken,
  });
  const narrowed = states > 0 ? claimed : withSmallChoices(claimed);
  const crossCheckedStates = narrowed === claimed ? states : testClaim(narrowed, sampleBehaviours(narrowed), {});
  const anySize = proofIn(report)?.anySize;
  const sets = claimedSets(claimed.program, anySize?.claim);
  const integers = claimedIntegers(claimed.program, anySize?.integers);
  for (const resize of sets.length + integers.length === 0 ? [] : [smallest, enlarged]) {
    const resized = withSmallChoices({ ...claimed, program: resize(claimed.program, sets, integers) });
    testAssumptions(resized);
    testClaim(resized, sampleBehaviours(resized), {});
  }
  return errorIn(report) === undefined ? { ...report, stats: { ...report.stats, crossCheckedStates } } : report;
}

/** Returns the program in which each of these constants has its least claimed size. A set is its own only listed quorum. */
function smallest(program: Program, sets: readonly ClaimedSet[], integers: readonly IntegerConstant[]): Program {
  const values = new Map<DefId, Value>();
  for (const c of integers) {
    // the greatest elements stay, so that the set does not start where the configured one does
    const kept =
      c.kind === "integer" ? [] : [...new Set([...c.contains, ...c.elements.toReversed()])].slice(0, c.minSize);
    values.set(c.definition, c.kind === "integer" ? c.min : makeSet(kept));
  }
  for (const set of sets) {
    const named = set.elements.filter((v) => set.contains.includes(printValue(v)));
    const kept = makeSet([...new Set([...named, ...set.elements])].slice(0, set.minSize));
    values.set(set.definition, kept);
    for (const { definition } of listedQuorums(program, [set])) values.set(definition, makeSet([kept]));
  }
  return withValues(program, values);
}

/** Returns the program in which each of these constants is larger by one. A set of integers gets a gap. */
function enlarged(program: Program, sets: readonly ClaimedSet[], integers: readonly IntegerConstant[]): Program {
  const values = new Map<DefId, Value>(
    sets.map((set) => [set.definition, makeSet([...set.elements, anotherElement(set)])]),
  );
  for (const c of integers)
    values.set(
      c.definition,
      c.kind === "integer" ? c.value + 1 : makeSet([...c.elements, Math.max(...c.elements) + 2]),
    );
  return withValues(program, values);
}
