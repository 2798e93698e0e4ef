import type { Step } from "../../eval/symbolic/index.ts";
import type { Shape } from "../../transforms/finite-domains/shape.ts";

/** Shapes that grew so often count as growing without bound. A queue or a log of a protocol takes as many widenings as it
 *  gets long; a counter without a bound would take them all, each with a deeper search. */
export const mostWidenings = 60;

/** Shapes that what is reachable may bound. Changes as they grow. */
export interface Widening {
  readonly initial: Step;
  shapes: readonly Shape[];
  /** The shapes cover all reachable states. */
  readonly isComplete: boolean;
  count: number;
  /** Why there is no bound, as far as is known. */
  reason: string;
  /** That reason is unbounded values, not an unsupported expression. */
  isUnbounded?: boolean | undefined;
  /** More widenings are possible. */
  goesOn: boolean;
}
