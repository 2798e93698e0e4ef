// cross-check: tests a symbolic "no error" against real behaviours. Input: a problem before any reduction, and a claim
// about it. Output: nothing, or a `Disagreement`. The behaviours are random walks of the explicit evaluator on a
// counted budget, so passing is a test and not a proof. Start reading at `sample.ts`, then `test-claim.ts` and
// `lost-path.ts`.
//
// An induction also covers unreachable states, which no walk visits. For those, `test-formulas.ts` evaluates the
// induction's formulas under random inputs.
export { Disagreement } from "./disagreement.ts";
export { coveringPaths, type Encoding, lostPath, type Observation, pathsIn } from "./lost-path.ts";
export { Probe } from "./probe.ts";
export { type Sample, sampleBehaviours, sampleFor, sampleOf, sampleWith, seededSampleOf } from "./sample.ts";
export { isSampleWithin } from "./sample-within.ts";
export { smallChoices, withSmallChoices } from "./small-choices.ts";
export { testAssumptions, testClaim, testInvariant } from "./test-claim.ts";
export { decodability, testFormulas } from "./test-formulas.ts";
export { Walker } from "./walker.ts";
