import type { Model } from "../../frontend/model/index.ts";
import type { Verdict } from "../../answer/index.ts";
import { violatedConjunct } from "../../api/violated-conjunct.ts";

/** Returns `State N: state invariant I violated.` Apalache numbers the conjuncts of all invariants of one kind from 0;
 *  a temporal property is a state invariant after these. */
export function violationLine(verdict: Extract<Verdict, { kind: "violated" }>, model: Model): string {
  const { of, property, trace } = verdict;
  const { invariants = [] } = model.request;
  // a lasso has one more step, which leads back into the loop
  const steps = trace.loop === undefined ? trace.states.length - 1 : trace.states.length;
  // a trace invariant is an operator with one parameter, the sequence of states
  const traceInvariants = invariants.filter((name) => model.lowered?.find(name)?.parameters.length === 1);
  if (traceInvariants.includes(property))
    return `State ${steps}: trace invariant ${traceInvariants.indexOf(property)} violated.`;
  const number = violatedConjunct(verdict, model, traceInvariants);
  if (of === "action-property") return `State ${steps - 1}: action invariant ${number} violated.`;
  return `State ${steps}: state invariant ${number} violated.`;
}
