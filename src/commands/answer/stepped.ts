// The parts of the answers of `step`, and of `eval` along a trace.
import type { DisabledAction } from "../../analysis/explain/index.ts";
import type { Choice } from "../../analysis/stepping/index.ts";
import type { Diagnostic } from "../../core/diagnostic/index.ts";
import type { Problem } from "../../core/ir/ir.ts";
import type { Trace } from "../../core/trace/index.ts";
import type { Value } from "../../core/value/value.ts";
import type { TraceReplay } from "../../semantics/replay/index.ts";
import type { Verdict } from "../../semantics/verdict/verdict.ts";

/** A behaviour that was built step by step, and the ways to go on. */
export interface Stepping {
  readonly problem: Problem;
  /** The behaviour so far. It has no state until one of several initial states is chosen. */
  readonly trace: Trace;
  /** The steps from its last state, or the initial states if it has none. */
  readonly enabled: readonly Choice[];
  /** The steps are too many to list. `enabled` and `disabled` are then empty, and mean nothing. */
  readonly isUnlisted?: true;
  /** The actions without a step from its last state. */
  readonly disabled: readonly DisabledAction[];
  /** The invariants and action properties that it violates. It is rejected if it leaves the constraints. */
  readonly replay: TraceReplay;
  /** Why the behaviour ends early; null if all steps were taken. */
  readonly stop: Stop | null;
}

export type Stop =
  /** No enabled step fits. `guards` is empty if the formula is enabled, but Next does not allow it. */
  | { readonly kind: "disabled"; readonly step: string; readonly guards: readonly DisabledAction[] }
  /** It fits several successors, or needs one of several initial states. `isPartial`: `fits` are only examples. */
  | { readonly kind: "ambiguous"; readonly step: string; readonly fits: readonly Choice[]; readonly isPartial?: true }
  /** It names no action; the warnings say why. If it is a state function, it has this `value` in the last state. */
  | { readonly kind: "invalid"; readonly step: string; readonly value?: Value }
  /** The steps from the last state cannot be evaluated, or an assumption is false. The warnings say why, and a search
   *  would end with `verdict`. */
  | { readonly kind: "failed"; readonly verdict: Verdict };

/** The values of an expression along a trace. */
export interface TraceValues {
  readonly trace: Trace;
  /** One row for each state, or for each step if the expression has primes. */
  readonly rows: readonly {
    /** The index of the state in `trace`, and for a step also that of the next state. */
    readonly state: number;
    readonly next: number | null;
    /** Null if the evaluation failed. */
    readonly value: Value | null;
    readonly error: Diagnostic | null;
  }[];
}
