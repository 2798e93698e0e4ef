// Model-based test generation: finds behaviours that cover actions, pairs, branches, formulas or outcomes. Input: a
// problem and a coverage criterion. Output: the behaviours, shortest first, and the uncovered goals with their reasons.
// Each `search-*.ts` gives its steps to one `CoverageTracker`, and the tests are selected from what that has kept. Every
// step is computed from the spec's own Next by the explicit evaluator. Start reading at `cover.ts`.
export { cover, type CoverReport } from "./cover.ts";
export type { CoverGoal, Goal, TestBehaviour, Missing } from "./goal.ts";
export { ObservingStepper } from "./observing-stepper.ts";
