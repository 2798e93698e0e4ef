import type { Model } from "../../frontend/model/index.ts";
import type { Verdict } from "../../answer/index.ts";
import { violatedConjunct } from "../../api/violated-conjunct.ts";

/** Returns `State N: state invariant I violated.` Apalache numbers the conjuncts of all invariants of one kind from 0;
 *  a temporal property is a state invariant after these. */
export function violationLine(verdict: Extract<Verdict, { kind: "violated" }>, model: Model): string {
  const { of, property, trace } = verdict;
  const { invariants = [] } = model.request;
  const steps = trace.states.length - (trace.loop === undefined ? 1 : 0); // with the step that closes a lasso
  const traceInvariants = invariants.filter((name) => model.lowered?.find(name)?.parameters.length === 1);
  if (traceInvariants.includes(property))
    return `State ${steps}: trace invariant ${traceInvariants.indexOf(property)} violated.`;
  const isAction = of === "action-property";
  const number = violatedConjunct(verdict, model, traceInvariants);
  return `State ${isAction ? `${steps - 1}: action` : `${steps}: state`} invariant ${number} violated.`;
}
