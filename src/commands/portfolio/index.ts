// portfolio: schedules strategies. Input: a problem, and requests for rows of `strategies.ts`. Output: one `Attempt` for
// each, with its evidence; `src/commands/runner` builds the answer. Decisions depend on counted work, and never on a clock.
// Start reading at `portfolio.ts`, then `check-termination.ts` and `policy.ts`.
// A command that runs one strategy alone imports that and `strategy.ts`, so that it loads no scheduler.
export { afterEvent, type Attempt, hasResult, newAttempt } from "./attempt.ts";
export { bestOf, isTautology } from "./best-of.ts";
export { type CheckPortfolio, runCheckPortfolio } from "./check-portfolio.ts";
export { type Objective, overflowsWithinBound } from "./check-termination.ts";
export { bodyOf, executorOf, type Request } from "./executors.ts";
export { bugFacts, contradictions } from "./failures.ts";
export { checkErrorsIn, joinedCoverage, violationsIn } from "./join-attempts.ts";
export { chooseEngines, givenOptions, optionsOf, requestOf, requestWith } from "./plan-check.ts";
export { onCluster } from "./remote-executor.ts";
export { isBoundedSearch, isExplicitSearch } from "./roles.ts";
