import type { Diagnostic } from "../../core/diagnostic/index.ts";
import { valueFlowDiagnostic } from "./catalogue.ts";
import type { Comparison } from "./collect-sites.ts";
import { describeFlow } from "./describe-flow.ts";
import { anyValue, elementsOf, type Fields, type Flow, isModelValue, mayBeString, noValue } from "./flow.ts";
import type { Interpreter } from "./interpreter.ts";
import { readsState } from "./reads-state.ts";
import type { Closure } from "./scope.ts";

/** Reports comparisons of records or tuples whose shapes differ in every calling context (W361). */
export function mismatchedShapes(interpreter: Interpreter, comparisons: readonly Comparison[]): readonly Diagnostic[] {
  const sites = new Map<string, Diagnostic | null>();
  for (const { expr, left, right, isAlternative } of comparisons) {
    const key = `${expr.span.start}:${expr.span.end}:${expr.span.file}`;
    if (sites.get(key) === null || expr.span.file.startsWith("<")) continue;
    const isMembership = expr.operator !== "=" && expr.operator !== "#";
    const [whole, other] = [left, right].map((side) => interpreter.flowOf(side.expr, side.scope));
    const a = expr.operator === "\\subseteq" ? elementsOf(whole) : whole;
    const b = isMembership ? elementsOf(other) : other;
    if (a === noValue || b === noValue) continue;
    const differ = isComparable(a) && isComparable(b) && a.records.size + b.records.size > 0 && !mayMatch(a, b);
    const isState = (side: Closure): boolean => readsState(interpreter, side.expr, side.scope);
    // a type invariant lists constant shapes, and a configuration need not use them all
    if (!differ || [left, right].filter(isState).length < (isAlternative ? 2 : 1)) sites.set(key, null);
    else if (!sites.has(key))
      sites.set(
        key,
        valueFlowDiagnostic("W361", { left: describeFlow(a), right: describeFlow(b), isMembership }, expr.span),
      );
  }
  return [...sites.values()].filter((found) => found !== null);
}

/** A single scalar is usually a placeholder such as NULL, which a configuration may never reach or never leave. */
function isComparable({ atoms, records, element }: Flow): boolean {
  return records.size > 0 || element !== null || atoms.size > 1 || atoms.has("#");
}

/** Whether two values may be equal, if all strings count as equal. Which tags occur depends on the configuration. */
function mayMatch(a: Flow, b: Flow): boolean {
  if (a === b || [a, b].some((flow) => flow === anyValue || flow === noValue || isPlaceholder(flow))) return true;
  if ((a.element !== null && b.element !== null) || (mayBeString(a) && mayBeString(b))) return true;
  if ((a.mapping !== null && isFunction(b)) || (b.mapping !== null && isFunction(a))) return true;
  if ([...a.atoms].some((atom) => b.atoms.has(atom))) return true;
  return [...a.records].some(([names, fields]) => fieldsMayMatch(fields, b.records.get(names)));
}

function fieldsMayMatch(a: Fields, b: Fields | undefined): boolean {
  return b !== undefined && [...a].every(([name, flow]) => mayMatch(flow, b.get(name) ?? noValue));
}

const isFunction = ({ mapping, records }: Flow): boolean => mapping !== null || records.size > 0;

const isPlaceholder = ({ atoms, size }: Flow): boolean =>
  size === 1 && atoms.size === 1 && [...atoms].every(isModelValue);
