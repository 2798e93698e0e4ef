// compare: the symbolic engine, the explicit one and a small enumeration of concrete states against each other, point
// by point. Input: a problem and limits. Output: what each party says, points of agreement and disagreement, traces.
// Invariant: the symbolic and the explicit side share no evaluation code. Start reading at `compare.ts`, then
// `enumerate.ts`; `party.ts` is what a checker says, `opinion.ts` of liveness, `pointsOf` what it is compared in.
export { type Artefact, type Comparison, compareEngines, pointsOf, type Witness } from "./compare.ts";
export { type Engines, realEngines } from "./engines.ts";
export { firstOnlyIn, type LostState, lostStateText } from "./lost-state.ts";
export { behavioursIn, type Opinion, type Opinions, opinionsOf } from "./opinion.ts";
export { type Enumeration, enumerate } from "./enumerate.ts";
export { type Party, tlcParty } from "./party.ts";
export { conclusion, type Point } from "./point.ts";
