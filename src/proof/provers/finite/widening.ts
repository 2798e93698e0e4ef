// The prover works on finite domains for the variables. When a reachable step leaves them, it widens them and searches
// again. This file has the state of that loop.
import type { Step } from "../../../eval/symbolic/index.ts";
import type { Shape } from "../../../transforms/finite-domains/shape.ts";

/**
 * Domains that were widened this often count as unbounded. A protocol's queue or log needs as many widenings as its
 * maximum length; an unbounded counter would use them all, each with a deeper search.
 */
export const mostWidenings = 60;

/** The mutable state of widening finite domains by reachable values. */
export interface Widening {
  /** The encoding of Init. */
  readonly initial: Step;
  /** The current domain of each variable. */
  shapes: readonly Shape[];
  /** Whether the domains cover all reachable states. */
  readonly isComplete: boolean;
  /** The number of widenings so far. */
  count: number;
  /** Why no closed domains were found, as far as is known. */
  reason: string;
  /** Whether that reason is unbounded values rather than an unsupported expression. */
  isUnbounded?: boolean | undefined;
  /** Whether further widenings are possible. */
  goesOn: boolean;
}
