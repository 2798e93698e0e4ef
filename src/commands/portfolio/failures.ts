// Bugs of Talus that a portfolio detects. A strategy may crash, or fail its cross-check. The engines also check each
// other: a replayed counterexample must not lie within what another strategy has cleared.
import { headline } from "../answer/index.ts";
import { InternalError } from "../../base/invariant.ts";
import { noSpan } from "../../base/span.ts";
import type { Diagnostic } from "../../core/diagnostic/index.ts";
import { verdictOf, verdictsOf } from "../../semantics/verdict/conclude.ts";
import type { Counterexample, Success, Verdict } from "../../semantics/verdict/verdict.ts";
import { failedCheck, isCounterexample, isSuccess, temporalOf } from "../../semantics/verdict/verdict.ts";
import { type Attempt, droppedBy, isRefuted, ownVerdict } from "./attempt.ts";
import { boundFor, reach, skipsStates, violatesLiveness } from "./rank.ts";
import { mayEncode } from "./roles.ts";
import { bugFact } from "../task/bug-fact.ts";
import { runDiagnostic } from "../task/catalogue.ts";
import type { Fact } from "../../semantics/verdict/fact.ts";

/** Returns a `bugFact` for each strategy that crashed.
 *  If the cross-check has refuted a result, code that all strategies share may be wrong. Then this throws
 *  `InternalError`, unless the verdict has a replayed counterexample. */
export function bugFacts(attempts: readonly Attempt[], verdict: Verdict): readonly Fact[] {
  const refutation = attempts.find((attempt) => attempt.failure?.failure === "bug" && isRefuted(attempt))?.failure;
  if (refutation !== undefined && !isCounterexample(verdict)) throw new InternalError(refutation.message);
  return attempts.flatMap((attempt) => {
    const { engine, failure } = attempt;
    return failure?.failure === "bug" ? [bugFact(engine, failure.message, mayEncode(attempt))] : [];
  });
}

/** Returns W715 for each strategy that has cleared the depth of a counterexample, which is a bug in Talus. Tests and
 *  benchmarks set TALUS_FAIL_ON_CONTRADICTION, and get an `InternalError` instead.
 *  Precondition: all strategies checked the same problem. */
export function contradictions(attempts: readonly Attempt[]): readonly Diagnostic[] {
  const found = attempts
    .flatMap((a) => [ownVerdict(a), a.beyond, ...a.checkErrors.map(verdictOf)])
    .filter(isComparable);
  const warnings = attempts.flatMap((attempt) => {
    const dropped = [...droppedBy(attempt), ...(attempt.answer?.omissions.flatMap(({ checks = [] }) => checks) ?? [])];
    const checked = found.filter((error) => !dropped.some((name) => name === failedCheck(error)));
    const missed = checked.find((verdict) => clearedDepth(attempt, verdict) >= boundFor(verdict));
    if (missed === undefined) return [];
    const error = headline(missed, { brief: true }).replace(/\.$/, "");
    return [runDiagnostic("W715", { engine: attempt.engine, error }, noSpan)];
  });
  if (warnings.length > 0 && globalThis.process?.env.TALUS_FAIL_ON_CONTRADICTION !== undefined)
    throw new InternalError(warnings[0].message);
  return warnings;
}

type Comparable = Exclude<Counterexample, { kind: "evaluation-error" }>;

/** Whether every engine must find this error. An expression may fail in one evaluator only, such as a choice from Nat,
 *  and only the explicit search has a queue. */
const isComparable = (one: Verdict | undefined): one is Comparable =>
  one?.kind === "violated" ? one.queue === undefined : one?.kind === "deadlock" || one?.kind === "assert";

/** Returns the depth up to which the strategy has excluded errors like this one, by its answer or its progress. */
function clearedDepth({ answer, beyond, isThorough, depth }: Attempt, error: Comparable): number {
  const verdicts = answer === null ? [] : verdictsOf(answer);
  const exact = verdicts.filter(isSuccess).filter((claim) => !skipsStates(claim) && covers(claim, error));
  // a search for several errors goes on past its own
  const beforeOwn = [...verdicts, beyond].flatMap((own) => (own && "trace" in own ? [boundFor(own) - 1] : []));
  const progress = isThorough && !violatesLiveness(error) ? Math.min(depth, ...beforeOwn) : -1;
  return Math.max(progress, ...exact.map(reach));
}

function covers(claim: Success, error: Comparable): boolean {
  if (error.kind === "violated" && error.of === "liveness") {
    // the constraints may cut off all fair continuations of a bad prefix
    const mayBeCutOff = error.trace.loop === undefined && (claim.within?.length ?? 0) > 0;
    return !mayBeCutOff && temporalOf(claim).includes(error.property);
  }
  if (claim.kind === "holds" || error.kind === "assert") return true;
  return claim.properties.includes(error.kind === "deadlock" ? "no deadlock" : error.property);
}
