import type { ProofSink } from "./proof.ts";

/** What can be chosen for one solver. Every default is the value that did best on `bench/performance/sat`. */
export interface Options {
  /** Records every clause that is derived or forgotten, as DRAT. Default: nobody listens. */
  readonly proof?: ProofSink;
  /** Takes learned clauses that are worth telling other solvers: for each, its glue, the number of its literals, and these as
   *  signed variables. Default: nobody listens. */
  readonly lemmas?: number[] | undefined;
  /** Keep all original clauses and check each model against them, each core against its assumptions. Default false. */
  readonly selfCheck?: boolean;
  /** The value a variable is first tried with. Default false. */
  readonly phase?: boolean;
  /** Simplify learned clauses between searches. Default true. */
  readonly inprocess?: boolean;
  /** Factor on the intervals between reductions, rephasings, changes of mode and simplifications. Default 1; tests make
   *  it small, so that small formulas meet every pass. */
  readonly intervals?: number;
  /** Alternate between searching for a contradiction and searching for a model. Default true; false never does the
   *  latter. */
  readonly stable?: boolean;
  /** Begin each call in stable mode, use saved phases only, and try new variables early. This suits many refutations over
   *  one growing circuit, where each restart propagates through all of it. With `stable: false` the mode never changes.
   *  Default false. */
  readonly stableFirst?: boolean;
}

/** How much one call of `solve` may do; a limit that is reached gives "unknown". The conflict that reaches it is learned
 *  from, so that even a limit of no conflicts makes progress, and what takes no conflict is answered under any. */
export interface Limits {
  readonly conflicts?: number;
  readonly propagations?: number;
}
