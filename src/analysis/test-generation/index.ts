// test-generation: which few behaviours take every action, every pair of actions, or every branch? Input: a problem and
// a goal. Output: behaviours, shortest first, and what none of them covers, with the reason. States are looked at one
// by one, by the explicit evaluator. Start reading at `cover.ts`.
export { cover, type CoverOptions, type CoverReport } from "./cover.ts";
export type { CoverGoal, Goal, Missing, TestBehaviour } from "./goal.ts";
