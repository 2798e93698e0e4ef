// The prover as a strategy: proves safety, then the temporal properties, and attaches the certificates.
import type { Details } from "../../answer/index.ts";
import type { Check, Problem } from "../../../core/ir/ir.ts";
import { type Model, type Posed, pose } from "../../../frontend/model/index.ts";
import { certificateText } from "../../../proofs/certificate/validate/certificate-text.ts";
import { theoremOfCertificate } from "../../../proofs/certificate/tlaps/theorem-of.ts";
import { crossChecked } from "../../../engines/shared/cross-check/cross-checked.ts";
import type { Certificate } from "../../../proofs/certificate/invariant/certificate-module.ts";
import type { ProofResult } from "../../../proofs/task.ts";
import {
  afterCompleteSearch,
  withBehaviours,
  type WithBehaviours,
} from "../../../proofs/liveness/temporal-properties.ts";
import { lemmaErrors, refutedLemmas } from "../../../proofs/inference/sources/stated/given-lemmas.ts";
import { monitorPortfolio, proveModel } from "../prove-model.ts";
import { workersFor } from "../../task/workers.ts";
import { withVeto } from "../veto-proofs.ts";
import type { Options } from "../../task/options.ts";
import { proofIn, unanswered, withOmissions } from "../../../semantics/verdict/evidence.ts";
import { infinityAsLimit } from "../../../semantics/verdict/limit-verdict.ts";
import { verdictOf } from "../../../semantics/verdict/conclude.ts";
import { notChecked } from "../../../semantics/verdict/omission.ts";
import { outlookOfProof } from "../outlook.ts";
import type { Strategy, Task } from "../strategy.ts";
import type { Result } from "../../task/strategy-events.ts";
import { completeOrBounded } from "./length-bound.ts";
import { beyondSafety } from "../../task/skip-checks.ts";
import { checksOf } from "../../../core/ir/checks-of.ts";
import { givenFor, readModel } from "../../../frontend/model/read-model.ts";

/** Proves the properties by inferring an inductive invariant, or finds a counterexample. `details.certificate` has the
 *  invariant, which is parsed again and validated before the proof is reported. */
export const prove: Strategy = {
  pose: problemToProve,
  run: (task) => completeOrBounded(task, task.model.problem === undefined ? runProvers : proveFromText),
  outlook: outlookOfProof,
};

/** A certificate is validated from text, so a problem that replaces the request's is proved as the request states it. */
async function proveFromText(task: Task): Promise<Result> {
  const { request, host } = task.model;
  const model = readModel(request, host, [givenFor("--lemma", task.options.lemmas)]);
  const posed = problemToProve(model, task.options);
  const { problem } = posed;
  const isStated = ({ name, about }: Check): boolean =>
    problem !== null && checksOf(problem, "required", about).some((check) => check.name === name);
  if (problem === null || !checksOf(task.problem, "required").every(isStated))
    return { ...unanswered("incomplete", "a certificate cannot state it in the scope of the spec"), engine: "ic3" };
  return runProvers({ ...task, model, posed, problem });
}

async function runProvers({ model, problem, options, run: outer, emit }: Task): Promise<Result> {
  const { run, veto } = withVeto(outer);
  const workers = options.profile === true ? 1 : workersFor(options.workers);
  // cross-checks a result, and adds the checks that it has skipped
  const answer = ({ report, certificates }: WithBehaviours, details: Details): Result => {
    const result = infinityAsLimit(crossChecked(problem, report, run));
    const qualified = withOmissions(result, notChecked(skippedChecks(problem, report, options)));
    const liveness = certificates.length === 0 ? {} : { liveness: certificates };
    return { ...qualified, details: { ...details, ...liveness, untaken: qualified.details.untaken } };
  };
  const detailsOf = (certificate: Certificate): Details => ({
    certificate: { ...certificate, config: certificateText(certificate, problem, model).config },
  });
  const reportPartial = (partial: ProofResult): void => {
    const { certificate } = partial.details;
    if (certificate !== undefined && problem.liveness.length > 0) return; // `withBehaviours` reports them
    const details = certificate === undefined ? learnedIn(partial) : detailsOf(certificate);
    emit(answer({ report: partial, certificates: [] }, details));
  };
  const subject = { model, problem, options: { ...options, workers }, run };
  const report = veto(await proveModel(subject, { onKnown: reportPartial }));
  const { certificate } = report.details;
  const task = { ...subject, runSearches: monitorPortfolio(subject) };
  // without a safety proof, the temporal properties get no certificates either
  if (certificate === undefined || proofIn(report) === undefined) {
    const searched = await afterCompleteSearch(report, task);
    return answer({ report: searched, certificates: [] }, learnedIn(report));
  }
  const theorem = await theoremOfCertificate(certificate, problem, model, report);
  const details = { ...detailsOf(certificate), ...(theorem === null ? {} : { theorem }) };
  if (problem.liveness.length === 0) return answer({ report, certificates: [] }, details);
  run.reporter.note("Safety is proved. Checking the temporal properties.");
  const whole = await withBehaviours(report, task, (partial) => emit(answer(partial, details)));
  return answer({ ...whole, report: veto(whole.report) }, details);
}

/** Returns the checks of the problem that this result does not cover. */
function skippedChecks(problem: Problem, report: ProofResult, options: Options): readonly string[] {
  const verdict = verdictOf(report);
  // without a proof, only the state graph checks liveness
  const liveness = verdict.kind === "holds" && verdict.temporal === undefined ? problem.liveness : [];
  // in `check`, the explicit search runs in parallel and decides the POSTCONDITION
  const postcondition = options.besideOthers === true ? null : problem.postcondition;
  return beyondSafety({ ...problem, liveness, postcondition });
}

/** Returns the problem to prove, or null after an error in the model or in a lemma. Alone, it lacks the configuration's
 *  temporal properties if the request names invariants and no properties. */
function problemToProve(model: Model, options: Options): Posed {
  const posed = pose(model, {}, options.lemmas);
  if (posed.problem === null || model.lowered === null) return { ...posed, problem: null };
  if (model.problem !== undefined) return posed; // see `proveFromText`
  const errors = lemmaErrors(model, options.lemmas);
  if (errors.length > 0) return { ...posed, problem: null, diagnostics: [...posed.diagnostics, ...errors] };
  const { invariants, properties } = model.request;
  const isSafetyOnly = options.besideOthers !== true && invariants !== undefined && properties === undefined;
  const problem = isSafetyOnly ? { ...posed.problem, liveness: [] } : posed.problem;
  return { ...posed, problem, diagnostics: [...posed.diagnostics, ...refutedLemmas(model, problem, options.lemmas)] };
}

const learnedIn = ({ details: { learned, obstacles } }: Result): Details => ({
  ...(learned && { learned }),
  ...(obstacles && { obstacles }),
});
