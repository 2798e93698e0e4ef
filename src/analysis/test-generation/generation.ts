import type { Budget } from "../../runtime/index.ts";
import type { CoverageTracker } from "./coverage-tracker.ts";
import type { WithNext } from "./goal.ts";
import type { ObservingStepper } from "./observing-stepper.ts";

/** The shared state of the searches for goals and the selection of tests. */
export interface Generation {
  readonly problem: WithNext;
  readonly tracker: CoverageTracker;
  readonly stepper: ObservingStepper;
  /** The maximum number of steps of a behaviour, or Infinity. */
  readonly length: number;
  readonly seed: number;
  readonly budget: Budget;
}
