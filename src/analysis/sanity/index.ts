// Sanity checks: mistakes in a spec that let its checks pass. Input: a problem, and a budget. Output: the mistakes for
// which a short breadth-first search has evidence in reachable states. It has no effects, and ignores VIEW and SYMMETRY.
// Start reading at `visit-states.ts`; docs/internals/analyses.md.
export { type ShadowedArm, shadowedArms } from "./shadowed-arms.ts";
export { type StrayFairness, strayFairness } from "./stray-fairness.ts";
