// The engines, each with the verdicts of its own evidence.
import { explore as exploreProblem } from "../src/engines/bfs/explore.ts";
import { checkBounded as checkProblem } from "../src/engines/bmc/check-bounded.ts";
import { simulate as simulateProblem } from "../src/engines/simulation/simulate.ts";
import { type Conclusion, verdictsOf } from "../src/semantics/verdict/conclude.ts";
import type { Evidence } from "../src/semantics/verdict/evidence.ts";
import { factWarnings } from "../src/commands/task/fact-warnings.ts";

export type WithVerdict<E = Evidence> = E & Conclusion;

export function withVerdict<E extends Evidence<unknown>>(evidence: E): WithVerdict<E> {
  const [verdict, ...others] = verdictsOf(evidence);
  return { ...evidence, warnings: [...factWarnings(evidence), ...evidence.warnings], verdict, others };
}

const concluding =
  <A extends unknown[], E extends Evidence<unknown>>(engine: (...args: A) => Promise<E>) =>
  (...args: A): Promise<WithVerdict<E>> =>
    engine(...args).then(withVerdict);

export const explore = concluding(exploreProblem);
export const checkBounded = concluding(checkProblem);
export const simulate = concluding(simulateProblem);
