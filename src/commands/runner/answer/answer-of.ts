import type { AnySize } from "../../../semantics/verdict/verdict.ts";
import { type Checked, hasGivenUp } from "../../answer/index.ts";
import { scopeOf, withScopedGoals } from "../../answer/scope.ts";
import { coveredByAll } from "../../../semantics/verdict/covered-by-all.ts";
import { conclude, verdictOf } from "../../../semantics/verdict/conclude.ts";
import { type Coverage, narrowed, strongest } from "../../../semantics/verdict/coverage.ts";
import { proofIn } from "../../../semantics/verdict/evidence.ts";
import type { Obligation, ObligationId } from "../../../semantics/verdict/obligation.ts";
import { distinctObligations, evaluation, isSame } from "../../../semantics/verdict/obligation.ts";
import { required } from "../../task/list-obligations.ts";
import { limitTexts } from "../../answer/headline.ts";
import type { Result } from "../../task/strategy-events.ts";
import { errorsOf } from "../../portfolio/further-errors.ts";
import { failedCheck, isError } from "../../../semantics/verdict/verdict.ts";
import { withoutRefuted } from "./without-refuted.ts";
import { cutOffIn, factsIn, isCutOff } from "../../../semantics/verdict/fact.ts";
import { factWarnings } from "../../task/fact-warnings.ts";
import { unwrittenFiles } from "./unwritten-files.ts";

/** The evidence about a model, with the obligations that it is to meet. Every `Checked` is one. */
export type Unconcluded = Omit<Checked, "verdict" | "others">;

/** Returns the answer for this evidence; every command's verdict comes from here. It ignores an earlier verdict, and
 *  the earlier results of the obligations. `isPartial`: other engines work on the same problem. */
export function answerOf(evidence: Unconcluded, isPartial = false): Checked {
  const given = withoutRefuted({ ...evidence, warnings: [...evidence.warnings, ...factWarnings(evidence)] });
  const { model, problem, obligations: listed, bound, acceptsVacuity } = given;
  const { omissions, uncheckedAssumptions } = scopeOf({ model: listed ? model : {}, problem });
  const unwritten = listed && problem ? unwrittenFiles(problem) : [];
  const untranslated = [...omissions, ...unwritten];
  const unseen = isPartial ? [] : uncheckedAssumptions;
  const isUnseen = ({ kind, name }: ObligationId): boolean => kind === "assumption" && unseen.includes(name);
  const obligations = distinctObligations([...(listed ?? []), ...unseen.map((name) => required("assumption", name))]);
  const seen = { ...given, covered: narrowed(given.covered, (id) => !isUnseen(id)) };
  const answer = conclude({ obligations, bound, untranslated, isPartial, acceptsVacuity }, seen);
  // unless the translation has withdrawn it, the engine's own evidence tells why a check is open
  const cause = answer.omissions.some((one) => one.reason === "translation" || unwritten.includes(one))
    ? answer
    : given;
  const result = { status: "unchecked", reason: "it needs a constant without a value" } as const;
  const explained = withReasons(answer.obligations, cause).map((one) => (isUnseen(one) ? { ...one, result } : one));
  // evidence that is concluded again already has the omissions of the translation
  return withScopedGoals({ ...answer, omissions: [...new Set(answer.omissions)], obligations: listed && explained });
}

/** Returns the answer in which a lack of fair behaviours within the constraints leaves no check open. */
export const acceptingVacuity = (answer: Checked): Checked =>
  cutOffIn(answer).length > 0 ? answerOf({ ...answer, acceptsVacuity: true }) : answer;

/** Returns the evidence for several models that must all pass. `worst` is one of them, and gives it its findings
 *  and details; each obligation has the weakest coverage of any. */
export function evidenceForAll(worst: Checked, all: readonly Checked[]): Unconcluded {
  const joined = coveredByAll(all.map((one) => ({ ...one, asked: one.obligations })));
  const covered = joined.covered.map((one) => withSharedBasis(worst, all, one));
  const obligations = distinctObligations(all.flatMap((answer) => answer.obligations ?? []));
  const details = { ...worst.details, ...(all.some(hasGivenUp) && { needsAllStates: true as const }) };
  // the other facts are about one of the models, whose own conclusion has drawn on them
  const facts = factsIn(worst, { facts: factsIn(joined).filter(isCutOff) });
  return { ...worst, ...joined, covered, facts, obligations, details };
}

/** Gives a complete verdict its form. It shows the certificate of one model, but claims other sizes only if every
 *  model's proof does, and a diameter only if every model was searched. */
function withSharedBasis(shown: Checked, all: readonly Checked[], joint: Coverage): Coverage {
  if (joint.extent !== "all" || !joint.obligations.some((id) => isSame(id, evaluation))) return joint;
  const proof = proofIn(shown);
  if (proof === undefined) {
    const isSearched = all.every(({ covered }) => strongest(covered, evaluation)?.basis.kind === "search");
    return joint.basis.kind !== "search" || isSearched ? joint : { ...joint, basis: { kind: "fixpoint" } };
  }
  const { anySize, ...certificate } = proof;
  const claimText = (sizes: AnySize | undefined): string => JSON.stringify([sizes?.claim, sizes?.integers]);
  const isShared = all.every((answer) => claimText(proofIn(answer)?.anySize) === claimText(anySize));
  const restsOn = joint.basis.kind === "certificate" ? joint.basis.restsOn : undefined;
  return { ...joint, basis: { ...(isShared ? proof : certificate), ...(restsOn && { restsOn }) } };
}

/** Gives each required obligation that is unchecked the reason why this evidence leaves it so. */
export function withReasons(obligations: readonly Obligation[], evidence: Result): readonly Obligation[] {
  return obligations.map((one) => {
    if (!one.required || one.result.status !== "unchecked") return one;
    return { ...one, result: { status: "unchecked", reason: whyUnchecked(one, evidence) } };
  });
}

function whyUnchecked({ kind, name }: Obligation, evidence: Result): string {
  const { induction, search, walks, hasKeptGoing } = evidence.details;
  const failures = hasKeptGoing === true ? errorsOf(evidence) : [];
  const own = failures.find((error) => failedCheck(error) === name);
  if (own !== undefined) return "diagnostic" in own ? "it cannot be evaluated" : "another part of it is violated";
  if (kind === "temporal" && cutOffIn(evidence).includes(name)) return "the constraints leave no fair behaviour";
  const omitted =
    hasKeptGoing && evidence.omissions.find((one) => one.reason === "undecided" && one.checks?.includes(name));
  if (omitted) return omitted.detail;
  const witness = kind === "possible" ? evidence.details.witnesses?.find((one) => one.name === name) : undefined;
  if (hasKeptGoing === true && witness?.status === "not reached") return "it was not reached";
  // such a run ends at a limit, unless an error prevents it from going on
  const limits = evidence.findings.filter((finding) => finding.kind === "unknown");
  const isLimited = failures.length > 0 && limits.length + evidence.omissions.length > 0;
  const verdict = verdictOf(isLimited ? { ...evidence, findings: limits } : evidence);
  if (evidence.omissions.some(({ reason }) => reason === "translation")) return "`quint run` may have other behaviours";
  if (kind === "periodic") return "_PERIODIC is not supported";
  if (induction !== undefined && verdict.kind !== "unknown") return "the induction failed";
  if ("trace" in verdict && verdict.trace.hypothesis !== undefined) return "the trace need not be reachable";
  if ((search?.violations ?? 0) > 0) return "another check was violated";
  if (isError(verdict)) return "the run stopped at an error";
  if (kind === "postcondition") return "it needs a finished explicit search";
  if (verdict.kind !== "unknown") return "no engine decided it";
  if (walks !== undefined) return "random walks are not a proof";
  if (verdict.reason !== "incomplete") return limitTexts[verdict.reason];
  return verdict.cause === "skipped" ? "this engine does not support it" : verdict.detail;
}
