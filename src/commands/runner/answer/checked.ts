import { type Checked, type CommandName, type Details, headline } from "../../answer/index.ts";
import { noSpan } from "../../../base/span.ts";
import type { Diagnostic } from "../../../core/diagnostic/index.ts";
import { hasBadPrefix, searchEnd, whyLasso } from "../../../analysis/explain/index.ts";
import { type Counterexample, failedCheck, type Verdict } from "../../../semantics/verdict/verdict.ts";
import { inLanguageOf } from "../../../core/trace/quint-notation.ts";
import type { Problem } from "../../../core/ir/ir.ts";
import { invariantsWithin } from "../../../semantics/problem/invariants-within.ts";
import { type Model, pose } from "../../../frontend/model/index.ts";
import { errorsOf, withCheckErrors } from "../../portfolio/further-errors.ts";
import type { Result } from "../../task/strategy-events.ts";
import { aliasOf } from "./apply-alias.ts";
import { runDiagnostic } from "../../task/catalogue.ts";
import type { Run } from "../../task/run.ts";
import type { Obligation } from "../../../semantics/verdict/obligation.ts";
import { type Evidence, isPastAssumptions } from "../../../semantics/verdict/evidence.ts";
import { forInduction, listObligations } from "../../task/list-obligations.ts";
import { caveats, crossCheckWarnings } from "./caveats.ts";
import { trivialEventualities } from "./trivial-eventualities.ts";
import { withQuintAdvice, withQuintErrors } from "./quint-wording.ts";
import { verdictOf } from "../../../semantics/verdict/conclude.ts";
import { assumptionsOf, onlyAssumptions } from "../../../semantics/verdict/coverage.ts";
import { answerOf, type Unconcluded } from "./answer-of.ts";
import { factWarnings } from "../../task/fact-warnings.ts";

/** Builds the answer of a command from an engine's evidence, and from the model and its `diagnostics`. Only `untaken`
 *  is copied from the engine's details; the command passes all others in `details`. `bound` is the length that the user
 *  has given to `check`. If the run has kept going after its `checkErrors`, the evidence is about the other checks. */
export function checked(
  command: CommandName,
  model: Model,
  problem: Problem,
  evidence: Evidence,
  diagnostics: readonly Diagnostic[],
  run: Run,
  details: Details = {},
  {
    bound,
    checkErrors,
  }: { readonly bound?: number | undefined; readonly checkErrors?: readonly Result[] | undefined } = {},
): Checked {
  const { covered, findings, omissions, facts, refuted, depth, engine, solver, stats } = evidence;
  const warnings = [...factWarnings(evidence), ...evidence.warnings];
  const { untaken } = evidence.details;
  const errors = [...findings, ...(checkErrors ?? []).flatMap(errorsOf)];
  const hasStarted = errors.some(isPastAssumptions) || (details.walks?.generated ?? 0) > 0;
  const known: Unconcluded = {
    kind: "checked",
    ...{ command, model, problem, findings, omissions, facts, refuted, depth, engine, solver },
    covered: hasStarted && command !== "induct" ? [...covered, onlyAssumptions(assumptionsOf(problem))] : covered,
    warnings: [...diagnostics, ...caveats(command, model, problem, verdictOf(evidence)), ...warnings],
    stats: run.measured(stats),
    shown: aliasOf(problem),
    details: { ...details, ...(untaken && { untaken }) },
  };
  if (command === "export") return answerOf(known);
  const worded = (result: Result): Unconcluded => withQuintAdvice(withQuintErrors({ ...known, ...result }));
  const whole =
    checkErrors === undefined ? worded(known) : withCheckErrors(worded(known), checkErrors.map(worded), problem);
  const explained = { ...explainLiveness(verdictOf(whole), problem, model), profile: run.profile(problem.program) };
  const described = withBound({ ...whole, details: { ...whole.details, ...explained } }, bound);
  const answer = answerOf({ ...described, obligations: obligationsOf(known, problem) }, run.isPartial);
  if (run.isPartial) return answer;
  const trivial = trivialEventualities(model, problem);
  const unconfirmed = crossCheckWarnings(errors.length > findings.length ? known : answer, problem);
  return { ...answer, warnings: [...answer.warnings, ...trivial, ...unconfirmed] };
}

/** Records the user's bound for the conclusion. A longer violation becomes W731, unless there is one within the bound. */
function withBound(evidence: Unconcluded, bound: number | undefined): Unconcluded {
  if (bound === undefined) return evidence;
  const { beyond, ...details } = evidence.details;
  const hidesIt = (error: Counterexample): boolean =>
    details.hasKeptGoing !== true || (beyond !== undefined && failedCheck(error) === failedCheck(beyond));
  if (beyond === undefined || errorsOf(evidence).some(hidesIt)) return { ...evidence, bound, details };
  const warning = runDiagnostic("W731", { bound, error: headline(beyond).replace(/\.$/, "") }, noSpan);
  return { ...evidence, bound, warnings: [...evidence.warnings, warning] };
}

function obligationsOf({ command, model, details }: Unconcluded, problem: Problem): readonly Obligation[] {
  // `prove --inv` has removed the temporal properties from its problem
  const listed = listObligations(command, model, command === "prove" ? (pose(model).problem ?? problem) : problem);
  if (details.induction === undefined) return listed;
  const { candidate, safety, properties, unsupported, uncheckedAssumptions: unchecked } = details.induction;
  const parts = [...details.induction.parts, ...invariantsWithin(problem, candidate)];
  const invariants = safety.map(({ name }) => name);
  return forInduction(listed, {
    candidate: candidate.name,
    parts,
    safety: invariants,
    properties,
    unsupported,
    unchecked,
  });
}

/** For a liveness violation, explains why the spec and its fairness allow the behaviour. */
function explainLiveness(verdict: Verdict, problem: Problem, model: Model): Details {
  const { sources } = model;
  if (verdict.kind !== "violated" || verdict.of !== "liveness") return {};
  const { property, trace, queue } = verdict;
  if (queue !== undefined) return { end: searchEnd(problem, property, trace, queue, sources) };
  if (hasBadPrefix(problem, trace, property)) return {};
  return inLanguageOf(model, () => whyLasso(problem, trace, property, sources, false));
}
