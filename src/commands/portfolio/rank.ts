import {
  type Verdict,
  type Counterexample,
  isComplete,
  isCounterexample,
  isSuccess,
} from "../../semantics/verdict/verdict.ts";
import type { Evidence } from "../../semantics/verdict/evidence.ts";
import { verdictOf } from "../../semantics/verdict/conclude.ts";
import { obligationsIn } from "../../semantics/verdict/coverage.ts";
import type { Result } from "../task/strategy-events.ts";

const strengths = ["violated", "complete", "bounded", "unknown"] as const;

/** The strength of a verdict, strongest first. */
export type Strength = (typeof strengths)[number];

/** Classifies a verdict: an error of the spec, no error at any depth, no error up to a bound, or nothing known. */
export function strengthOf(verdict: Verdict): Strength {
  if (isSuccess(verdict)) return isComplete(verdict) ? "complete" : "bounded";
  // "error": the engine does not support this model
  return verdict.kind === "unknown" || verdict.kind === "error" ? "unknown" : "violated";
}

/** Whether the evidence has an error of the spec. */
export const hasViolation = (evidence: Evidence<unknown> | null): boolean =>
  evidence !== null && strengthOf(verdictOf(evidence)) === "violated";

/** Returns the number of steps of a counterexample, including the one that closes a loop; 0 for other verdicts. */
export function traceLength(verdict: Verdict): number {
  if (!("trace" in verdict)) return 0;
  const { states, loop } = verdict.trace;
  return Math.max(0, loop === undefined ? states.length - 1 : states.length);
}

/** Returns the `traceLength` of a strategy's answer. */
export const lengthOf = ({ answer }: { readonly answer: Result | null }): number =>
  answer ? traceLength(verdictOf(answer)) : 0;

/** Returns the smallest bound with which the bounded search is sure to find this error. It does not expand the states at
 *  the bound, so a deadlock, a failure in Next and the step that closes a loop need one step more than their trace. */
export function boundFor(verdict: Counterexample): number {
  const steps = verdict.trace.states.length - 1;
  if (verdict.kind !== "violated") return steps + 1;
  return (verdict.trace.loop ?? steps) === steps ? steps : steps + 1;
}

/** Sets the depth of a result whose engine does not search depth by depth to that of its counterexample, if it has one. */
export function withTraceDepth(result: Result): Result {
  const depth = (result.findings.find(isCounterexample)?.trace.states.length ?? 0) - 1;
  return depth < 0 ? result : { ...result, depth, details: { ...result.details, isShortest: depth === 0 } };
}

/** Returns the depth up to which there is no error: `Infinity` for a complete verdict, -1 if nothing is known. */
export function reach(verdict: Verdict): number {
  if (strengthOf(verdict) === "complete") return Infinity;
  return verdict.kind === "holds" || verdict.kind === "unknown" ? verdict.depth : -1;
}

/** Whether the spec has ended the search, and its POSTCONDITION was all that was asked. */
export const isEndedBySpec = (verdict: Verdict | undefined): boolean =>
  verdict?.kind === "holds" && verdict.isExit === true;

export const violatesLiveness = (verdict: Verdict): boolean => verdict.kind === "violated" && verdict.of === "liveness";

/** Whether a search found no error but may have skipped states, because of a VIEW or a hidden input. */
export function skipsStates(verdict: Verdict): boolean {
  if (verdict.kind !== "holds") return false;
  return verdict.sampled !== undefined || verdict.within?.some(({ kind }) => kind === "VIEW") === true;
}

/** Compares results about the same model; the better one comes first. A stable sort keeps the order of the table. */
export function compareResults(a: Result, b: Result): number {
  const left = keyOf(a);
  const right = keyOf(b);
  const first = left.findIndex((key, i) => key !== right[i]);
  return first < 0 ? 0 : Math.sign(left[first] - right[first]);
}

/** Returns the sort key; smaller is better. In order: the stronger verdict, safety before liveness, the shorter trace,
 *  the exact search, the greater depth, more obligations, more sets of any size, the shorter invariant. */
function keyOf(evidence: Result): readonly number[] {
  const verdict = verdictOf(evidence);
  return [
    strengths.indexOf(strengthOf(verdict)),
    Number(violatesLiveness(verdict)),
    traceLength(verdict),
    Number(skipsStates(verdict)),
    -reach(verdict),
    strengthOf(verdict) === "complete" ? -obligationsIn(evidence.covered).length : 0,
    verdict.kind === "proved" ? -(verdict.anySize?.sets.length ?? 0) : 0,
    evidence.details.certificate?.clauses ?? Infinity,
  ];
}
