import type { Cube } from "../../transforms/finite-domains/cube.ts";
import type { ProofResult } from "./prove-options.ts";

/** The search has ended with a verdict. */
export interface Decided {
  readonly kind: "decided";
  readonly report: ProofResult;
}

/** A step out of the system's shapes is reachable. */
export interface Escape {
  readonly kind: "escape";
  readonly excluded: readonly Cube[];
}
