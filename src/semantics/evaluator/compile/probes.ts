import type { Expr } from "../../../core/ir/ir.ts";
import type { Outcome } from "../runtime/lazy.ts";
import type { CompileContext } from "./context.ts";

/** Instruments the generated code, which then memoizes nothing between evaluations, except constants. Each method is
 *  called at compile time, and returns the function that the code calls. */
export interface Probes {
  /** The result is called with each value of `e`. An operand that is fused into its operator has no call. */
  value(e: Expr): (value: Outcome) => void;
  /** The result is called whenever the search for a state enters the part `e` of Init or Next. */
  action(e: Expr): () => void;
}

/** Generates the call of a probe, if there is one. */
export function callProbe(
  probe: ((value: Outcome) => void) | undefined,
  { unit, block }: CompileContext,
  argument = "",
): void {
  if (probe !== undefined) block.line(`${unit.constantName(unit.base.object(probe))}(${argument});`);
}
