import type { Span } from "../../../base/span.ts";
import type { Diagnostic } from "../../../core/diagnostic/diagnostic.ts";
import { makeRecord } from "../../../core/value/construct.ts";
import type { Value } from "../../../core/value/value.ts";
import { evaluationDiagnostic } from "../catalogue.ts";
import { show } from "./failure.ts";

/** A place where a recursive operator or function is applied. Generated code counts the calls that are under way there.
 *  An exception leaves the count as it is, so after a stack overflow the greatest one identifies the recursion. */
export interface RecursiveCall {
  readonly name: string;
  readonly span: Span;
  depth: number;
}

/** With fewer calls, something else has filled the stack, such as a deeply nested value. */
const minDepth = 16;

/** Returns E518 for a stack overflow in the evaluation at `span`. `state` is empty if there is none. */
export function overflowDiagnostic(
  calls: readonly RecursiveCall[],
  span: Span,
  state: readonly (readonly [variable: string, value: Value])[],
): Diagnostic {
  const deepest = calls
    .filter(({ depth }) => depth >= minDepth)
    .sort((a, b) => b.depth - a.depth)
    .at(0);
  const inOperator = deepest === undefined ? "" : ` in ${deepest.name}`;
  const inState = state.length === 0 ? "" : `, in the state ${show(makeRecord(state))}`;
  return evaluationDiagnostic("E518", { where: inOperator + inState }, deepest?.span ?? span);
}
