import type { Budget } from "../../../runtime/index.ts";
import type { Obligation } from "../../induction/obligation.ts";
import type { CheckOptions } from "../../../semantics/verdict/report.ts";

/** The options of validating a certificate. */
export interface RecheckOptions extends Pick<CheckOptions, "crossCheck"> {
  /** The integer encoding; default "auto". */
  readonly encoding?: string;
  /** The invariant only has to be inductive, and need not imply the properties. */
  readonly isLemma?: boolean;
  /** With `isLemma`: the names of the checks that it must imply nevertheless. */
  readonly implies?: readonly string[];
  /** Give each first-order obligation the attempts of `induct`, which quorum arguments need. Absent: a few short ones. */
  readonly triesAll?: boolean;
  /** Receives the obligations that are decided so far. */
  readonly onDecided?: (obligations: readonly Obligation[]) => void;
  readonly budget: Budget;
}
