// Decides the obligations of the user's invariant, and turns them into evidence.
import { falseLemmas } from "../answer/lemma-test.ts";
import type { Induction } from "../answer/index.ts";
import type { Diagnostic } from "../../core/diagnostic/index.ts";
import { withoutWellTyped } from "../../proofs/induction/typed-candidate.ts";
import { isSampleWithin, type Sample, seededSampleOf } from "../../engines/shared/cross-check/index.ts";
import { checkInductive, type InductOptions, type InductReport } from "../../proofs/induction/check-inductive.ts";
import { type Obligation, omissionsOf } from "../../proofs/induction/obligation.ts";
import { splitConjuncts } from "../../semantics/problem/split-conjuncts.ts";
import { noStates } from "../../semantics/verdict/no-states.ts";
import { untakenFindings } from "../../semantics/verdict/untaken.ts";
import { type Evidence, evidenceOf, withOmissions } from "../../semantics/verdict/evidence.ts";
import { checksOf } from "../../core/ir/checks-of.ts";
import type { NamedExpr, Problem } from "../../core/ir/ir.ts";
import type { Model } from "../../frontend/model/index.ts";
import { crossChecked } from "../../engines/shared/cross-check/cross-checked.ts";
import { claimedSets } from "../../../encodings/first-order/claimed-sets.ts";
import { invariantsWithin } from "../../semantics/problem/invariants-within.ts";
import { provedSizes } from "../../proofs/generalization/proved-sizes.ts";
import { theoremOf } from "../../proofs/certificate/tlaps/theorem-of.ts";
import { firstInitialState } from "../../proofs/induction/first-initial-state.ts";
import type { Value } from "../../core/value/index.ts";
import type { ProofRun } from "../../proofs/task.ts";
import { candidateIsInvariant, type InductionTask } from "./pose-induction.ts";
import type { TheoremModule } from "../../proofs/certificate/tlaps/theorem-module.ts";
import { type AnySize, isCounterexample } from "../../semantics/verdict/verdict.ts";
import { allStates, assumptionsOf, cover, onlyAssumptions } from "../../semantics/verdict/coverage.ts";
import { evaluation, type ObligationId } from "../../semantics/verdict/obligation.ts";

/** Decided obligations, with the vacuity warnings, statistics and solver of the run that decided them. */
export type Decided = Pick<Induction, "obligations" | "empty"> & Pick<InductReport, "stats" | "solver">;

/** The options of `checkInductive` that the command chooses. */
export type Settings = Pick<
  InductOptions,
  "length" | "size" | "maxErrors" | "solver" | "encoding" | "share" | "kept" | "onDecided" | "workers" | "secondsAlone"
>;

/** Decides the obligations on this machine. Throws `SolverUnavailable`. */
export async function decideInduction(
  { problem, constantInit, candidate, safety, view, annotations, inferred }: InductionTask,
  { onDecided, ...settings }: Settings,
  { budget, profiler, reporter, crossCheck }: ProofRun,
): Promise<Decided> {
  const guessed = inferred === null ? [] : splitConjuncts(problem.program, inferred);
  let initial: readonly Value[] | undefined;
  const revised = (obligations: readonly Obligation[]): readonly Obligation[] =>
    unlessOnlyInferred(
      obligations.map((o) => withoutWellTyped(o, problem.program, annotations)),
      guessed,
    );
  const walks = crossCheck ? await seededSampleOf(problem, budget) : undefined;
  const isUsable = (s: Sample): boolean => isSampleWithin(withOnlyInvariants(problem, safety), s, candidate);
  const options: InductOptions = {
    ...settings,
    ...(constantInit === null ? {} : { constantInit }),
    budget,
    profiler,
    candidate,
    safety,
    view,
    sample: walks === undefined || settings.share === undefined || isUsable(walks) ? walks : undefined,
    complete: false,
    perAction: true,
    onDecided: onDecided && ((known) => onDecided(revised(known))),
    triesAll: true,
    findsSupport: true,
    preferredState: () => (initial ??= firstInitialState(problem)),
  };
  const report = await checkInductive(problem, options, reporter);
  return { ...report, obligations: revised(report.obligations), empty: vacuityWarningsOf(report, problem) };
}

/** Withdraws the failures if all are about inferred types: the user's candidate may be inductive with other types. */
function unlessOnlyInferred(obligations: readonly Obligation[], types: readonly NamedExpr[]): readonly Obligation[] {
  // a conjunct `type(x)` fails only together with those that imply it
  const isInferred = ({ name }: NamedExpr): boolean => name.startsWith("type(") || types.some((t) => t.name === name);
  if (types.length === 0 || obligations.some((o) => o.answer === "fails" && !isInferred(o.conjunct)))
    return obligations;
  return obligations.map((o) => {
    const reason = `the inferred type ${o.conjunct.name} is not inductive: add it to the spec to see a counterexample`;
    return o.answer === "fails" ? { ...o, answer: "unknown", counterexamples: [], reason } : o;
  });
}

function vacuityWarningsOf({ hasInitialState, impossible }: InductReport, problem: Problem): readonly Diagnostic[] {
  return hasInitialState
    ? untakenFindings(impossible.map(({ name, defined }) => ({ name, span: defined, steps: null })))
    : [noStates(problem, "initial")];
}

/** Records in each counterexample to induction that its first state is only assumed to satisfy the candidate. With this
 *  `hypothesis`, no output format presents the trace as a behaviour from Init. */
export function withHypothesis(
  obligations: readonly Obligation[],
  { parts, safety }: Pick<Induction, "parts" | "safety">,
): readonly Obligation[] {
  return obligations.map((obligation) => {
    if (obligation.kind === "initiation" || obligation.counterexamples.length === 0) return obligation;
    const hypothesis = { candidate: parts, safety: safety.map(({ name }) => name), conjunct: obligation.conjunct.name };
    const counterexamples = obligation.counterexamples.map((verdict) =>
      isCounterexample(verdict) ? { ...verdict, trace: { ...verdict.trace, hypothesis } } : verdict,
    );
    return { ...obligation, counterexamples };
  });
}

/**
 * Returns the evidence of the obligations. A counterexample to induction need not be reachable, so an invariant counts as
 * violated only if the test of a lemma has found a real behaviour.
 */
export function resultOf(induction: Induction, problem: Problem, anySize?: AnySize): Evidence {
  const { candidate, parts, safety, obligations, lemmaTests, uncheckedAssumptions = [] } = induction;
  const assumed = onlyAssumptions(assumptionsOf(problem).filter(({ name }) => !uncheckedAssumptions.includes(name)));
  const inductive: ObligationId = { kind: "inductive", name: candidate.name };
  const invariantsNamed = (names: readonly string[]): readonly ObligationId[] =>
    names.map((name) => ({ kind: "invariant", name }));
  const failed = obligations.filter((o) => o.answer === "fails");
  const falsified = falseLemmas(lemmaTests).filter(({ counterexample }) => counterexample.kind === "violated");
  const refuted = [
    ...(failed.some(({ kind }) => kind !== "safety") ? [inductive] : []),
    ...invariantsNamed(falsified.flatMap(({ invariants = [] }) => invariants)),
  ];
  const counterexample = failed.at(0)?.counterexamples.at(0);
  if (counterexample !== undefined) return { ...evidenceOf([counterexample], [assumed]), refuted };
  const implied = safety.map(({ name }) => name);
  const properties = [...new Set([candidate.name, ...implied])];
  const basis = { kind: "certificate", invariant: candidate.name, properties, ...(anySize && { anySize }) } as const;
  const invariants = invariantsNamed(
    candidateIsInvariant(problem) ? [...implied, ...parts, ...invariantsWithin(problem, candidate)] : implied,
  );
  const proof = cover([evaluation, inductive, ...invariants], allStates(problem), basis);
  return withOmissions({ ...evidenceOf([], [assumed, proof]), refuted }, omissionsOf(obligations));
}

/** Like `resultOf`, but a proof is generalized to other sizes of the constants if possible, and cross-checked. */
export async function concludeInduction(
  model: Model,
  { problem, constantInit, candidate, safety, isEquivalent, inferred }: InductionTask,
  induction: Induction,
  { empty: vacuityWarnings, stats, solver }: Decided,
  run: ProofRun,
): Promise<{ readonly report: Evidence; readonly theorem: TheoremModule | null }> {
  const { length, uncheckedAssumptions = [] } = induction;
  const isProved = induction.obligations.every(({ answer }) => answer === "holds");
  const mayGeneralize =
    isProved && constantInit === null && length === 1 && isEquivalent && uncheckedAssumptions.length === 0;
  const sizes =
    mayGeneralize && model.lowered !== null
      ? await provedSizes(model.lowered, withOnlyInvariants(problem, safety), candidate, run)
      : undefined;
  const anySize = sizes?.anySize;
  const sets = claimedSets(problem.program, anySize?.claim);
  const theorem = inferred !== null ? null : theoremOf(model, problem, candidate.name, safety, sets);
  const warnings = isProved ? vacuityWarnings : [];
  // W716 is due if either proof was not cross-checked
  const counts = [stats, sizes?.stats].flatMap((own) => own?.crossCheckedActions ?? []);
  const report = {
    ...resultOf(induction, problem, anySize),
    engine: "induction",
    warnings,
    stats: counts.length === 0 ? stats : { ...stats, crossCheckedActions: Math.min(...counts) },
    solver,
  };
  const claimed = candidateIsInvariant(problem) ? [candidate, ...safety] : safety;
  return { report: crossChecked(problem, report, run, withOnlyInvariants(problem, claimed)), theorem };
}

/** Returns the problem with these invariants as its only checks. Its constraints are kept. */
function withOnlyInvariants(problem: Problem, invariants: readonly NamedExpr[]): Problem {
  const required = invariants.map((p) => ({ ...p, role: "required" as const, about: "state" as const }));
  return { ...problem, checkDeadlock: false, checks: [...checksOf(problem, "restriction"), ...required] };
}
