import type { Learned } from "../../proofs/results.ts";
import { InternalError } from "../../base/invariant.ts";
import { unknownIn, verdictOf } from "../../semantics/verdict/conclude.ts";
import type { Coverage } from "../../semantics/verdict/coverage.ts";
import { mapFindings, unanswered } from "../../semantics/verdict/evidence.ts";
import { type Finding, isComplete } from "../../semantics/verdict/verdict.ts";
import { setsNamedBy } from "../../proofs/sizes/generalize.ts";
import { hasWideIntegers } from "../../proofs/has-wide-integers.ts";
import { Pipeline } from "../../proofs/provers/pipeline.ts";
import { tuning } from "../../runtime/index.ts";
import { type Attempt, hasResult } from "./attempt.ts";
import { executorOf, type Request } from "./executors.ts";
import { bugFacts, contradictions } from "./failures.ts";
import { ranked } from "./join-attempts.ts";
import type { PlainOptions } from "../task/options.ts";
import { Portfolio, type Reaction } from "./portfolio.ts";
import { terminationOfProof } from "./proof-termination.ts";
import { proverObstacles } from "./prover-obstacles.ts";
import { strategies } from "./strategies.ts";
import type { Subject, Task } from "./strategy.ts";
import type { Result } from "../task/strategy-events.ts";
import { knowsOfError, vetoProofs } from "./veto-proofs.ts";
import { isSampler } from "./roles.ts";
import { factsIn } from "../../semantics/verdict/fact.ts";

/** Returns the request for a prover in this thread. */
export function proverRequest(name: keyof typeof tuning.prove.strategies, options: PlainOptions = {}): Request {
  return { ...strategies[name], ...tuning.prove.strategies[name], name, options };
}

/** Runs provers, of which the first is the main one, until one has a proof or a counterexample, and returns the best
 *  report. `onKnown` takes each complete search and each proof, while the run still looks for a better one. */
export async function runProofPortfolio(
  subject: Subject & { readonly options?: PlainOptions },
  requests: readonly Request[],
  onKnown?: Task["emit"],
  pipeline = new Pipeline(),
): Promise<Result> {
  const { run, problem } = subject;
  const start = (request: Request, index?: number): void =>
    portfolio.add({ ...request, load: () => request.load(pipeline) }, undefined, index);
  // the best inductive lemmas so far, which are reported if there is no proof
  let learned: Learned | undefined;
  const withLearned = (result: Result): Result => withPartialResults(result, portfolio.attempts, learned);
  const react: Reaction = (attempt, event) => {
    const { attempts } = portfolio;
    const isErrorReachable = knowsOfError(attempts);
    if (event.kind === "note") return run.reporter.note(event.text);
    if (event.kind === "progress")
      return (event.progress.isCertifying ?? event.progress.isReporting) === undefined
        ? run.reporter.step(event.progress)
        : undefined;
    if (event.kind === "veto") {
      // while an error is known to be reachable, guided search looks for a trace to it
      if (isErrorReachable && !attempts.some((other) => isSampler(other) && other.isRunning))
        start(proverRequest("trace", { seed: requests[0].options.seed }));
      if (isErrorReachable) onKnown?.(unfinished("incomplete")); // withdraws a success that was already reported
      return run.reporter.veto(isErrorReachable);
    }
    if ("answer" in event && isComplete(verdictOf(event.answer)) && !isErrorReachable) onKnown?.(event.answer);
    if ("answer" in event && unknownIn(event.answer)) {
      if (isBetter(event.answer.details.learned, learned)) learned = event.answer.details.learned;
      if (attempts.every(({ answer }) => !answer || unknownIn(answer)))
        onKnown?.(withLearned(unfinished("incomplete")));
    }
    // once the budget is spent, all remaining events arrive, and one of them may be a proof
    if (attempt.isRunning || attempt.domains !== "infers" || run.budget.spent() !== null) return;
    // mining has ended at once if the random walks of `hasWideIntegers` have missed the unbounded values
    const mining = requests.findIndex(({ candidates }) => candidates === "mined");
    const isUnbounded = attempt.answer?.findings.some((finding) => finding.kind === "unknown" && finding.isUnbounded);
    if (mining >= 0 && isUnbounded && !hasWideIntegers(problem))
      start({ ...requests[mining], options: { ...requests[mining].options, isChosen: true } }, mining);
  };
  // a proof may be improved if it is hard to read, or names elements of a set
  const isFinal = ({ answer }: Attempt): boolean =>
    answer !== null &&
    (answer.details.certificate?.clauses ?? 0) <= tuning.prove.readableClauses &&
    setsNamedBy(answer, problem).length === 0;
  const inWorkers = requests.filter(({ heap }) => heap !== undefined).length;
  const workers = Math.min(1 + inWorkers, subject.options?.workers ?? Infinity);
  const terminationOf = (attempts: readonly Attempt[]) => terminationOfProof(attempts, isFinal);
  const portfolio: Portfolio = new Portfolio(executorOf(subject), {
    workers,
    budget: run.budget,
    terminationOf,
    react,
  });
  for (const request of requests) start(request);
  return withLearned(bestProof(await portfolio.run(), run.budget.signal.aborted ? "interrupted" : "timeout"));
}

/** Adds to an undecided result all that the provers have shown, and their obstacles. */
function withPartialResults(result: Result, attempts: readonly Attempt[], learned: Learned | undefined): Result {
  if (!unknownIn(result)) return result;
  const proved = vetoProofs(attempts).flatMap((one) =>
    one.failure === undefined ? one.proved.filter(isPartialProof) : [],
  );
  const obstacles = proverObstacles(attempts);
  return {
    ...result,
    covered: [...result.covered, ...proved],
    details: { ...result.details, ...(learned && { learned }), ...(obstacles.length > 1 && { obstacles }) },
  };
}

const isPartialProof = ({ basis, obligations }: Coverage): boolean =>
  basis.kind === "certificate" && obligations.every(({ kind }) => kind !== "evaluation");

/** Prefers the lemmas that include more of the given ones, then those with a counterexample, then the more numerous
 *  ones. `found` wins a tie. */
function isBetter(found: Learned | undefined, known: Learned | undefined): boolean {
  if (found === undefined || known === undefined) return found !== undefined;
  const explains = Number(found.blocked !== null) - Number(known.blocked !== null);
  return (
    (known.unproved.length - found.unproved.length || explains || found.conjuncts.length - known.conjuncts.length) >= 0
  );
}

function unfinished(reason: "interrupted" | "timeout" | "incomplete"): Result {
  return { ...unanswered(reason, "the proof was not finished"), engine: "ic3", solver: "talus-sat" };
}

/** Returns the strongest result of the run, or else the most informative `unknown`. Throws if the main prover has
 *  failed, or if another has crashed and nothing is decided. `reason` is why the run was cut off, if it was. */
function bestProof(attempts: readonly Attempt[], reason: "interrupted" | "timeout"): Result {
  const [main] = attempts;
  const best = ranked(attempts).find(hasResult);
  const failure = main.failure ?? attempts.find((a) => best === undefined && a.failure?.failure === "bug")?.failure;
  if (failure !== undefined) throw failure.error ?? new InternalError(failure.message);
  // if mining has run, its reason for `unknown` says more than IC3's lack of finite domains
  const mined = attempts.find((a) => a.candidates === "mined" && a.answer?.engine != null && !main.isRunning);
  const result = (best ?? mined ?? main).answer ?? unfinished(reason);
  // the scheduler stops a strategy by its signal, whatever the cause
  const blamed = (finding: Finding): Finding =>
    finding.kind === "unknown" && finding.reason === "interrupted" ? { ...finding, reason } : finding;
  return {
    ...mapFindings(result, blamed),
    engine: result.engine ?? "ic3",
    solver: result.solver ?? "talus-sat",
    facts: factsIn(result, { facts: bugFacts(attempts, verdictOf(result)) }),
    warnings: [...result.warnings, ...contradictions(attempts)],
    stats: { solverSeconds: 0, terms: 0, ...result.stats },
  };
}
