// The prover as a strategy: proves safety, then the temporal properties, and attaches the certificates.
import type { Checked, Details } from "../../answer/index.ts";
import { mergeObligations } from "../../eval/verdict/obligation.ts";
import type { Problem } from "../../core/ir/ir.ts";
import { type Model, pose } from "../../frontend/model/index.ts";
import { certificateText } from "../../certificate/validate/certificate-text.ts";
import { theoremOfCertificate } from "../../certificate/tlaps/theorem-of.ts";
import { checked } from "../run/checked.ts";
import { crossChecked } from "../../certificate/cross-check/cross-checked.ts";
import type { Certificate } from "../../certificate/invariant/certificate-module.ts";
import type { ProofResult } from "../../proof/prove-options.ts";
import { judge, type Refusals, refusalsOf } from "../run/judge.ts";
import { begin } from "../run/options.ts";
import { afterCompleteSearch, withBehaviours, type WithBehaviours } from "../../proof/liveness/temporal-properties.ts";
import { lemmaErrors, refutedLemmas } from "../../proof/candidates/given-lemmas.ts";
import { monitorPortfolio, proveModel } from "../prove-model.ts";
import { violatesLiveness } from "../rank.ts";
import { refused } from "../run/refused.ts";
import { workersFor } from "../run/workers.ts";
import { withVeto } from "../veto-proofs.ts";
import type { Options } from "../options.ts";
import { allVerdicts, type Result } from "../../eval/verdict/result.ts";
import { infinityAsLimit } from "../../eval/verdict/infinity-as-limit.ts";

/** Proves the properties by inferring an inductive invariant, or finds a counterexample. `details.certificate` has the
 *  invariant, which is parsed again and validated before the proof is reported. */
export async function prove(given: Model, options: Options = {}): Promise<Checked> {
  const { run, veto } = withVeto(begin(options));
  const model = await withLemmas(given, options.lemmas);
  const { problem, diagnostics } = problemToProve(model, options);
  if (problem === null) return refused("prove", model, diagnostics, run);
  const workers = options.profile === true ? 1 : workersFor(options.workers);
  // cross-checks a result, and turns it into the command's answer
  const answer = ({ report, certificates }: WithBehaviours, details: Details): Checked => {
    const result = infinityAsLimit(crossChecked(problem, report, run));
    const qualified = judge(result, skippedChecks(problem, report, options));
    const liveness = certificates.length === 0 ? {} : { liveness: certificates };
    return checked("prove", model, problem, qualified, diagnostics, run, { ...details, ...liveness });
  };
  const detailsOf = (certificate: Certificate): Details => ({
    certificate: { ...certificate, config: certificateText(certificate, problem, model).config },
  });
  const reportPartial = (partial: ProofResult): void => {
    const { certificate } = partial.details;
    if (certificate !== undefined && problem.liveness.length > 0) return; // `withBehaviours` reports them
    const details = certificate === undefined ? learnedIn(partial) : detailsOf(certificate);
    const draft = answer({ report: partial, certificates: [] }, details);
    options.onDraft?.(draft, run.budget.millisecondsLeft());
  };
  const subject = { model, problem, options: { ...options, workers }, run };
  const report = veto(await proveModel(subject, { onKnown: reportPartial }));
  const { certificate } = report.details;
  const task = { ...subject, runSearches: monitorPortfolio(subject) };
  // like `answer`, but a liveness violation does not hide the safety properties that `report` has proved
  const answerKeepingSafety = (whole: WithBehaviours, details: Details): Checked => {
    const found = answer(whole, details);
    return whole.report !== report && violatesLiveness(found.verdict)
      ? withProofsOf(answer({ report, certificates: [] }, {}), found)
      : found;
  };
  // without a safety proof, the temporal properties get no certificates either
  if (certificate === undefined || !allVerdicts(report).some((v) => v.kind === "proved")) {
    const searched = await afterCompleteSearch(report, task);
    return answerKeepingSafety({ report: searched, certificates: [] }, learnedIn(report));
  }
  const theorem = await theoremOfCertificate(certificate, problem, model, report);
  const details = { ...detailsOf(certificate), ...(theorem === null ? {} : { theorem }) };
  if (problem.liveness.length === 0) return answer({ report, certificates: [] }, details);
  run.reporter.note("Safety is proved. Checking the temporal properties.");
  const whole = await withBehaviours(report, task, (partial) =>
    options.onDraft?.(answerKeepingSafety(partial, details), run.budget.millisecondsLeft()),
  );
  return answerKeepingSafety({ ...whole, report: veto(whole.report) }, details);
}

/** Returns the checks of the problem that this result does not cover. */
function skippedChecks(problem: Problem, { verdict }: ProofResult, options: Options): Refusals {
  // without a proof, only the state graph checks liveness
  const liveness = verdict.kind === "holds" && verdict.temporal === undefined ? problem.liveness : [];
  // in `check`, the explicit search runs in parallel and decides the POSTCONDITION
  const postcondition = options.besideOthers === true ? null : problem.postcondition;
  return { ...refusalsOf({ ...problem, liveness, postcondition }), diagnostics: [] };
}

/**
 * Adds the proved obligations of the first answer to the second: an invariant stays proved if a temporal property is
 * violated.
 */
function withProofsOf({ obligations = [] }: Checked, answer: Checked): Checked {
  const proved = obligations.filter(({ result }) => result.status === "proved");
  return { ...answer, obligations: mergeObligations([answer.obligations ?? [], proved], "strongest") };
}

/** Drops the configuration's temporal properties if the request names invariants and no properties. */
function requestedProblem({ request }: Model, problem: Problem): Problem {
  return request.invariants === undefined || request.properties !== undefined ? problem : { ...problem, liveness: [] };
}

/** Returns the model with the names and expressions of `--lemma` in scope. */
async function withLemmas(model: Model, lemmas: readonly string[] = []): Promise<Model> {
  if (lemmas.length === 0) return model;
  const { givenFor, including } = await import("../../frontend/model/read-model.ts"); // loads the parser
  return including(model, [givenFor("--lemma", lemmas)]);
}

/** Returns the problem to prove, or null after an error in the model or in a lemma. */
function problemToProve(model: Model, options: Options): Pick<ReturnType<typeof pose>, "problem" | "diagnostics"> {
  const { problem: posed, diagnostics } = pose(model, {}, options.lemmas);
  if (posed === null || model.lowered === null) return { problem: null, diagnostics };
  const errors = lemmaErrors(model, options.lemmas);
  if (errors.length > 0) return { problem: null, diagnostics: [...diagnostics, ...errors] };
  const problem = options.besideOthers === true ? posed : requestedProblem(model, posed);
  return { problem, diagnostics: [...diagnostics, ...refutedLemmas(model, problem, options.lemmas)] };
}

const learnedIn = ({ details: { learned } }: Result<Details>): Details => (learned === undefined ? {} : { learned });
