// Model-based test generation: finds a few behaviours that cover every action, pair of actions or branch. Input: a
// problem and a coverage criterion. Output: the behaviours, shortest first, and the uncovered goals with their reasons.
// It enumerates states with the explicit evaluator. Start reading at `cover.ts`.
export { cover, type CoverReport } from "./cover.ts";
export type { CoverGoal, Goal } from "./goal.ts";
