// runtime: counted work, the wall clock, and the scheduler; the only place that starts a worker or computes a deadline.
// Invariant: without a time limit and Ctrl-C, no decision reads the clock, so a run does the same under any load.
// Start reading at `work.ts`, then `budget.ts` and `scheduler.ts`. All tuning constants are in `tuning.ts`.
// Files named `*.node.ts` need Node and are imported directly.
export { Budget, checkpoint, every, linkedSignal, workwatch } from "./budget.ts";
export { asCall, resetBetweenCalls } from "./call-state.ts";
export { type Deadline, deadlineIn, epochSeconds, repeatEvery, stopwatch, timeoutSignal } from "./clock.ts";
export { evaluationSecondsLeft, overdueTest, watchEvaluation, withEvaluationLimit } from "./evaluation-limit.ts";
export { interrupts, mayLoseThread } from "./interruptions.ts";
export { type CutShort, type Limit, LimitReached } from "./limit-reached.ts";
export { ThreadGrant, threadGrant } from "./thread-grant.ts";
export { ticks, tuning, uses } from "./tuning.ts";
export { abandonAfter, giveUp, optionalBytes, type WorkLimit } from "./work-limit.ts";
export { muteWork, observeWork, spend, spendSeconds, ticksPerSecond, ticksSpent, uncounted } from "./work.ts";
