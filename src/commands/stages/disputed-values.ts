// Tests the warnings of NOTE(disputed values), which come from the text alone, against the behaviours that a run has checked.
import type { Checked, Witness } from "../answer/index.ts";
import { conditional, literal } from "../../core/ir/build.ts";
import { checksOf } from "../../core/ir/checks-of.ts";
import type { Argument, Check, Problem } from "../../core/ir/ir.ts";
import { evaluatedParts, reachable } from "../../core/ir/reachable.ts";
import {
  type Dispute,
  disputeCodes,
  disputesIn,
  disputeWarnings,
  failingOnDisputes,
  isDisputeWarning,
  placeOf,
} from "../../frontend/value-flow/index.ts";
import type { Value } from "../../core/value/index.ts";
import { Probe } from "../../engines/shared/cross-check/probe.ts";
import { EvaluationError } from "../../semantics/evaluator/index.ts";
import { withClaims } from "../induct/with-claims.ts";
import { tuning } from "../../runtime/index.ts";
import { isCounterexample, isSuccess } from "../../semantics/verdict/verdict.ts";
import { type Advice, advisory } from "../runner/advisory.ts";
import type { Query, Turn, Work } from "../runner/stage.ts";
import { coveredDepth, engineOf, workFor } from "./goals/decide-goals.ts";
import { poseWitnesses } from "./goals/pose-witnesses.ts";
import { witnessDisputes } from "./goals/witness-disputes.ts";
import { sideQuery } from "./side-query.ts";

/** Confirms or withdraws each warning. One that a search within the budget does not decide keeps its "may". */
export const disputedValues = advisory("disputed values", (query) => {
  if (query.options.besideOthers === true) return null;
  let advice: Advice | null = null;
  const after = (answer: Checked): Work | null => {
    const { warnings, details } = answer;
    if (answer.problem === null || !warnings.some(isDisputeWarning)) return null;
    const problem = details.induction === undefined ? answer.problem : withClaims(answer.problem, details.induction);
    return async (turn) => {
      const disputes = disputesIn(problem);
      const confirmed = new Set(inCounterexamplesToInduction(disputes, problem, answer));
      const isConfirmed = ({ expr }: Dispute): boolean => confirmed.has(placeOf(expr.span));
      const open = new Set<Dispute>();
      const unseen = unseenDisputes(disputes, problem, answer);
      for (const scope of [fromInit(problem, answer, query), ...fromCandidate(problem, answer)]) {
        const unconfirmed = disputes.filter((one) => !isConfirmed(one) && !unseen.includes(one));
        const found = await searchDisputes(unconfirmed, scope, answer, query, turn);
        for (const place of found.confirmed) confirmed.add(place);
        for (const one of found.open) open.add(one);
      }
      const kept = disputes.filter((one) => open.has(one) || isConfirmed(one));
      advice = { warnings: disputeWarnings([...kept, ...ofWitnesses(answer, query)], confirmed), renews: disputeCodes };
    };
  };
  return { hints: { watchesDisputes: true }, after, advise: () => advice };
});

/** Returns the disputes that the main search has never met, and that no other part of the problem has. */
function unseenDisputes(disputes: readonly Dispute[], problem: Problem, answer: Checked): readonly Dispute[] {
  const places = answer.details.search?.sightings?.unseenDisputes ?? [];
  if (places.length === 0 || !isSuccess(answer.verdict)) return [];
  const unsearched = unsearchedParts(problem, true);
  return disputes.filter(({ expr }) => places.includes(placeOf(expr.span)) && !unsearched.has(expr));
}

/** The search does not evaluate the witnesses, so their warnings stay. */
function ofWitnesses({ model, details }: Checked, { options }: Query): readonly Dispute[] {
  const posed = details.witnesses === undefined ? null : poseWitnesses(model, options.witnesses ?? []);
  return posed === null || "errors" in posed ? [] : witnessDisputes(posed);
}

/** Returns the places at which a counterexample to induction has a disputed value. No search reaches its states. */
function inCounterexamplesToInduction(
  disputes: readonly Dispute[],
  problem: Problem,
  { details }: Checked,
): readonly string[] {
  const counterexamples = details.induction?.obligations.flatMap((o) => o.counterexamples) ?? [];
  const traces = counterexamples.filter(isCounterexample).map(({ trace }) => trace.states.map(({ values }) => values));
  if (traces.length === 0) return [];
  const isMet = (dispute: Dispute): boolean => {
    const failing = failingOnDisputes(problem, [dispute]);
    const { next, checks } = failing;
    const probe = new Probe(failing);
    const isAssertion = (result: unknown): boolean =>
      result instanceof EvaluationError && placeOf(result.diagnostic.span) === placeOf(dispute.expr.span);
    const isMetIn = (state: readonly Value[], after: readonly Value[] | null): boolean =>
      checks.some((check) => check.about === "state" && isAssertion(probe.truth(check, 1, state))) ||
      (next !== null && after !== null && isAssertion(probe.successors(next, state)));
    return traces.some((states) => states.some((state, i) => isMetIn(state, states.at(i + 1) ?? null)));
  };
  return disputes.filter(isMet).map(({ expr }) => placeOf(expr.span));
}

/** Behaviours that an answer is about. */
interface Scope {
  readonly problem: Problem;
  readonly length: number;
  readonly needsSolver: boolean;
}

function fromInit(problem: Problem, answer: Checked, { options }: Query): Scope {
  const length = Math.min(
    Math.max(checkedLength(answer), ...(answer.details.witnesses ?? []).map(witnessLength)),
    options.looksBeyond === false ? (options.length ?? Infinity) : Infinity,
  );
  const needsSolver = length < Infinity && (problem.program.skipsUndefined === true || answer.engine === "chained");
  return { problem, length, needsSolver };
}

/** That a candidate is inductive is a claim about the steps from all its states, reachable or not. */
function fromCandidate(problem: Problem, { details: { induction } }: Checked): readonly Scope[] {
  if (induction?.obligations.every(({ kind, answer }) => kind === "safety" || answer === "holds") !== true) return [];
  return [{ problem: { ...problem, init: induction.candidate.expr }, length: 1, needsSolver: true }];
}

/** Returns the places at which a disputed value occurs, and the disputes that are neither confirmed nor excluded. */
async function searchDisputes(
  disputes: readonly Dispute[],
  { problem, length, needsSolver }: Scope,
  answer: Checked,
  { options }: Query,
  { budget, ask }: Turn,
): Promise<{ readonly confirmed: ReadonlySet<string>; readonly open: readonly Dispute[] }> {
  const { loadStrategy } = await import("../portfolio/strategies.ts");
  const engine = await loadStrategy(needsSolver ? "bounded" : engineOf(answer, false));
  const share = budget.child({ workSeconds: Math.max(tuning.stages.sideQuery, workFor(answer, false).engine) });
  const { undefinedValues, choosesUndefined, seed } = options;
  const bound = length < Infinity ? { length, bound: length, depth: length } : { length: answer.depth + 1 };
  const own = { undefinedValues, choosesUndefined, seed, crossCheck: false, ...bound };
  const keepsTemporal = isSuccess(answer.verdict);
  const unsearched = unsearchedParts(problem, keepsTemporal);
  const confirmed = new Set<string>();
  let open = disputes;
  while (open.length > 0 && share.spent() === null) {
    const failing = withoutVerdicts(failingOnDisputes(problem, open), keepsTemporal);
    const found = await ask(sideQuery({ ...answer.model, problem: failing }, options, engine, share, own));
    if (isSuccess(found.verdict) && coveredDepth(found) >= length)
      return { confirmed, open: open.filter(({ expr }) => unsearched.has(expr)) };
    const place = "diagnostic" in found.verdict ? placeOf(found.verdict.diagnostic.span) : null;
    const isMet = ({ expr }: Dispute): boolean => placeOf(expr.span) === place;
    if (place === null || found.verdict.kind === "evaluation-error" || !open.some(isMet)) break;
    confirmed.add(place);
    open = open.filter((one) => !isMet(one));
  }
  return { confirmed, open };
}

/** Returns the number of steps that the answer is about. */
function checkedLength(answer: Checked): number {
  const { verdict, bound } = answer;
  if (!isCounterexample(verdict) || verdict.trace.hypothesis !== undefined) {
    const depth = coveredDepth(answer);
    return depth < 0 ? (bound ?? Infinity) : depth;
  }
  // any error but that of a state or a step has expanded the last state
  const endsThere = verdict.kind === "violated" && verdict.of !== "liveness";
  return verdict.trace.states.length - (endsThere ? 1 : 0);
}

function witnessLength(witness: Witness): number {
  if (witness.status === "unreachable") return Infinity;
  return witness.status === "reached" ? witness.trace.states.length - 1 : witness.depth;
}

/** Returns a problem that still evaluates its checks, but violates none. Temporal properties stay only if they hold. */
function withoutVerdicts(problem: Problem, keepsTemporal: boolean): Problem {
  const evaluated = (check: Check): Check =>
    check.role === "required" ? { ...check, expr: conditional(check.expr, literal(true), literal(true)) } : check;
  const checks = problem.checks.filter(({ role }) => role !== "possible").map(evaluated);
  const liveness = keepsTemporal ? problem.liveness : [];
  return { ...problem, checks, liveness, checkDeadlock: false, postcondition: null, periodic: null, alias: null };
}

/** Returns the expressions of the formulas that `withoutVerdicts` drops, or in which a disputed value does not fail. */
function unsearchedParts(problem: Problem, keepsTemporal: boolean): ReadonlySet<Argument> {
  const { program, liveness, fairness, view, postcondition } = problem;
  const named = [...checksOf(problem, "possible"), ...(keepsTemporal ? [] : liveness), view, postcondition];
  const formulas = [
    ...named.flatMap((one) => one?.expr ?? []),
    ...(keepsTemporal || liveness.length === 0 ? [] : fairness),
  ];
  return new Set(formulas.flatMap((e) => [...reachable(e, (part) => evaluatedParts(part, program))]));
}
