// An answer in a job folder may be stale, damaged or from another build, so `merge` replays its counterexamples before
// it reports them. A "claim" (`Wrong`) is an error that the end of a trace is expected to show.
import type { Details } from "../answer/index.ts";
import { taskOfInduction } from "../api/induct.ts";
import { checksOf } from "../../core/ir/checks-of.ts";
import type { Check, Expr, Problem } from "../../core/ir/ir.ts";
import type { Wrong } from "../../core/ir/wrong.ts";
import { type Trace, unrolled } from "../../core/trace/index.ts";
import { makeRecord, makeTuple } from "../../core/value/index.ts";
import { createAfterAssumptions, replay } from "../../semantics/evaluator/index.ts";
import { fitTrace, replayTrace } from "../../semantics/replay/index.ts";
import { checkAssumptions } from "../../semantics/verdict/check-assumptions.ts";
import { errorVerdict } from "../../semantics/verdict/error-verdict.ts";
import { type Counterexample, isCounterexample, type Verdict } from "../../semantics/verdict/verdict.ts";
import { historyVariable } from "../../frontend/config/trace-invariants.ts";
import { type Model, pose } from "../../frontend/model/index.ts";
import { checkAbilities } from "../runner/answer/merge-attempts.ts";
import { strengthOf, traceLength, withTraceDepth } from "../portfolio/rank.ts";
import { hiddenInput } from "../../engines/shared/states/hidden-input.ts";
import { inductionOf, type Job } from "./job.ts";
import { type Evidence, mapFindings } from "../../semantics/verdict/evidence.ts";
import { checkOf } from "../../proofs/induction/is-property.ts";

/** The reason why a stored error was not confirmed. `undecided` means that it was not refuted either, for example
 *  because only the original search could reproduce it. */
export interface ReplayFailure {
  readonly reason: string;
  readonly undecided: boolean;
}

/** Replays every counterexample of a job's answer with the explicit evaluator, and returns the failures. */
export function replayAnswer(model: Model, job: Job, answer: Evidence<Details>): readonly ReplayFailure[] {
  const { details } = answer;
  if (details.induction !== undefined)
    return details.induction.obligations.flatMap(({ kind, counterexamples }) =>
      counterexamples.flatMap((item) => replayInduction(model, job, kind === "initiation", item) ?? []),
    );
  return replayErrors(model, job, errorsIn(answer));
}

/**
 * Returns the answer with the first error that the checks of the whole model find on its trace. A job with only some of
 * the checks runs past the violations of the others, into states in which its own may have no value.
 */
export function withFirstError(model: Model, job: Job, answer: Evidence<Details>): Evidence<Details> {
  const error = answer.findings.find(isCounterexample);
  const checksIn = ({ invariants, properties }: Job["request"]): string => JSON.stringify([invariants, properties]);
  const hasAllChecks = checksIn(job.request) === checksIn(model.request);
  if (error === undefined || hasAllChecks || job.engine === "induction") return answer;
  const { problem } = pose(model, checkAbilities);
  const first = problem === null ? null : earlierError(problem, error);
  if (first === null) return answer;
  const { fair, starvation, end, ...details } = answer.details; // these explain a lasso
  const changed = mapFindings(answer, (finding) => (finding === error ? first : finding));
  return withTraceDepth({ ...changed, details, refuted: undefined });
}

/** Returns the error that a search of the problem would meet on the trace before this one; null if there is none. */
function earlierError(problem: Problem, error: Counterexample): Verdict | null {
  const trace = fitToProblem(problem, error.trace);
  const violation = trace && replayTrace(problem, trace).violations.find((one) => one.diagnostic?.limit !== true);
  if (violation == null || violation.check === null) return null;
  const { of, property, check, diagnostic, state } = violation;
  const own = "property" in error ? error.property : null;
  // a state is checked only after its constraints were evaluated
  const isFirst = own === property || checksOf(problem, "restriction").some(({ name }) => name === own);
  if (isFirst && error.trace.loop === undefined && state === traceLength(error)) return null;
  const upTo = { variables: error.trace.variables, states: unrolled(error.trace).states.slice(0, state + 1) };
  return diagnostic === null
    ? { kind: "violated", of, property, conjunct: null, trace: upTo }
    : errorVerdict(check, diagnostic, upTo);
}

const errorsIn = ({ findings, details }: Evidence<Details>): readonly Verdict[] =>
  [...findings, details.beyond ?? []].flat().filter((item) => strengthOf(item) === "violated");

/** Replays errors against the job's part of the model. */
function replayErrors(model: Model, job: Job, errors: readonly Verdict[]): readonly ReplayFailure[] {
  if (errors.length === 0) return [];
  const { problem } = pose({ ...model, request: job.request }, checkAbilities);
  return problem === null ? [invalidModel] : errors.flatMap((error) => replayVerdict(problem, error) ?? []);
}

const invalidModel: ReplayFailure = { reason: "the model has errors", undecided: false };

function replayVerdict(problem: Problem, verdict: Verdict): ReplayFailure | null {
  if ("trace" in verdict) return replayClaims(problem, verdict, claimsOf(problem, verdict));
  if (checkAssumptions(problem)?.kind === "assumption") return null;
  return { reason: "it has no trace, and the assumptions hold", undecided: true }; // as for a POSTCONDITION
}

/** A counterexample to induction starts in a state of the candidate, and ends where that or a safety property fails. */
function replayInduction(model: Model, job: Job, isInitial: boolean, verdict: Verdict): ReplayFailure | null {
  const task = taskOfInduction(model, inductionOf(job.options));
  if (task === null || !("trace" in verdict)) return invalidModel;
  const { problem, candidate, safety } = task;
  const properties = task.properties.filter(({ about }) => (about === "step") !== isInitial);
  const required = [candidate, ...safety, ...properties].map(checkOf);
  const init: Expr | null = isInitial ? problem.init : candidate.expr;
  const checks = [...checksOf(problem, "restriction"), ...required];
  const claims = required.map((check): Wrong => ({ kind: "violated", check }));
  const failure = replayClaims({ ...problem, init, checks }, verdict, [...claims, ...evaluationErrors(checks)]);
  // the evaluation error may be in the candidate itself, which the replay cannot confirm
  return failure !== null && verdict.kind !== "violated" ? { ...failure, undecided: true } : failure;
}

/** Returns the claims that one of the checks, or Init or Next (null), cannot be evaluated. Next comes last, since a
 *  search that stopped at a check has not enumerated the successors, and there may be far too many. */
function evaluationErrors(checks: readonly Check[]): readonly Wrong[] {
  return [...checks, null].map((check) => ({ kind: "evaluation-error", check }));
}

function claimsOf({ checks }: Problem, verdict: Counterexample): readonly Wrong[] {
  if (verdict.kind === "deadlock") return [{ kind: "deadlock" }];
  if (verdict.kind !== "violated") return evaluationErrors(checks);
  return checks.filter(({ name }) => name === verdict.property).map((check) => ({ kind: "violated", check }));
}

/** Returns null if the trace is a behaviour of the problem that ends as one of the claims says. */
function replayClaims(problem: Problem, verdict: Counterexample, claims: readonly Wrong[]): ReplayFailure | null {
  const trace = fitToProblem(problem, verdict.trace);
  if (trace === null) return { reason: "its states do not have the spec's variables", undecided: false };
  const failure = (reason: string, undecided: boolean): ReplayFailure => ({
    reason,
    // The replay cannot reproduce a hidden input, such as randomness, or the search queue that TLCGet reads.
    undecided: undecided || hiddenInput(problem, true) !== null || "queue" in verdict,
  });
  if (
    verdict.kind === "violated" &&
    (trace.loop !== undefined || (verdict.of === "liveness" && !("queue" in verdict)))
  ) {
    const lasso = replayTrace(problem, trace);
    if (lasso.kind !== "accepted") return failure(lasso.reason, lasso.kind === "undecided");
    const isViolated = lasso.violations.some(({ property }) => property === verdict.property);
    return isViolated ? null : failure(`the behaviour does not violate ${verdict.property}`, false);
  }
  const { evaluator, atLevel } = createAfterAssumptions(problem.program, { deadlock: problem.checkDeadlock });
  // Before the first state, only Init can fail.
  const possible = claims.filter(
    (claim) => trace.states.length > 0 || (claim.kind === "evaluation-error" && claim.check === null),
  );
  // Without a claim, only the steps are replayed.
  const steps = replay(problem, evaluator, trace, null, atLevel);
  if (!steps.ok) return failure(steps.reason, steps.undecided);
  let isUndecided = false;
  for (const claim of possible) {
    const end = replay(problem, evaluator, trace, claim, atLevel);
    if (end.ok) return null;
    isUndecided ||= end.undecided;
  }
  // an evaluation error may also come from a VIEW or a temporal formula
  const mayFailElsewhere = "diagnostic" in verdict && (problem.view !== null || problem.liveness.length > 0);
  return failure("the error does not occur at the end of the trace", isUndecided || mayFailElsewhere);
}

/** Returns the trace over the problem's variables. Answers omit the history that trace invariants read. */
function fitToProblem({ program }: Problem, trace: Trace): Trace | null {
  const { variables, states } = trace;
  if (states.length === 0) return trace;
  if (states.some(({ values }) => values.length !== variables.length)) return null;
  if (!program.variables.some(({ name }) => name === historyVariable)) return fitTrace(program, trace).trace;
  // In each state, the history variable holds the sequence of the states so far, as records.
  const records = states.map(({ values }) => makeRecord(variables.map((name, v) => [name, values[v]] as const)));
  return fitTrace(program, {
    ...trace,
    variables: [...variables, historyVariable],
    states: states.map((state, i) => ({ ...state, values: [...state.values, makeTuple(records.slice(0, i + 1))] })),
  }).trace;
}
