import type { Details, Learned } from "../answer/answer.ts";
import { InternalError } from "../base/invariant.ts";
import type { Problem } from "../core/ir/ir.ts";
import type { ProofResult } from "../engines/prover/prove-options.ts";
import type { Verdict } from "../eval/verdict/verdict.ts";
import { bareResult, type Result } from "../eval/verdict/result.ts";
import { copyOf } from "../frontend/model/index.ts";
import { heapForHelper } from "../runtime/memory.node.ts";
import { tuning } from "../runtime/index.ts";
import { type Attempt, ranked } from "./attempt.ts";
import { inlineExecutor, type Request, type StrategyExecutor, type Subject, workerExecutor } from "./executors.ts";
import { failureWarnings, isRefuted } from "./failures.ts";
import { type Policy, Portfolio } from "./portfolio.ts";
import { hasWideIntegers } from "./proof/integers/has-wide-integers.ts";
import { setsNamedBy } from "./proof/sets-named-by.ts";
import { traceByWalks } from "./proof/trace-by-walks.ts";
import { proofTraits } from "./proof-traits.ts";
import { strengthOf } from "./rank.ts";
import type { ProofStrategy } from "./strategy.ts";

export interface ProofRequest extends Request {
  readonly strategy: ProofStrategy;
}

export interface ProofPortfolioOptions {
  /** The first is the main strategy. If nothing is decided, the run reports its reason or its failure. */
  readonly requests: readonly ProofRequest[];
  /** The strategy that gets a worker, if the model can be copied. The others share this thread, and its parser. */
  readonly inWorker?: string | undefined;
  /** Called with each complete search result and each proof, while the run still looks for a better one. */
  readonly onKnown?: ((report: ProofResult) => void) | undefined;
}

/** Runs proof strategies until one has a proof or a counterexample, and returns the best report. */
export async function runProofPortfolio(subject: Subject, options: ProofPortfolioOptions): Promise<ProofResult> {
  const { requests, inWorker, onKnown } = options;
  const { run } = subject;
  const executor: StrategyExecutor = (request, listener) => {
    const copy = request.strategy.name === inWorker ? copyOf(subject.model) : null;
    return (copy === null ? inlineExecutor(subject) : workerExecutor(copy, heapForHelper()))(request, listener);
  };
  let learned: Learned | undefined;
  const withLearned = (result: ProofResult): ProofResult & Result<Details> =>
    learned === undefined || result.verdict.kind !== "unknown"
      ? result
      : { ...result, details: { ...result.details, learned } };
  const policy: Policy<string> = {
    endsAt: ({ attempts }) => endOfProof(attempts, subject.problem),
    weight: ({ attempts }, name) => {
      const baseWeight = (strategyName: string): number =>
        weightOf(requests.find((r) => r.strategy.name === strategyName)?.strategy ?? traceByWalks, attempts);
      if (proofTraits(name).candidates !== "searched") return baseWeight(name);
      const others = attempts.filter((a) => a.isRunning && a.engine !== name);
      const total = others.reduce((sum, a) => sum + baseWeight(a.engine), 0);
      return baseWeight(name) * Math.max(1, total);
    },
    react: (portfolio, attempt, event) => {
      if (event.kind === "note") return run.reporter.note(event.text);
      const isErrorReachable = portfolio.attempts.some((a) => a.isErrorReachable === true);
      if (event.kind === "progress") {
        if (event.progress.isErrorReachable === undefined) return run.reporter.step(event.progress);
        if (!isErrorReachable) portfolio.cancel(traceByWalks.name);
        else if (!portfolio.attempts.some((a) => a.engine === traceByWalks.name && a.isRunning))
          portfolio.add({ strategy: traceByWalks, options: { seed: requests[0].options.seed } }, 0);
        // the veto also withdraws a success that was already reported
        if (isErrorReachable) onKnown?.(unfinished("incomplete"));
        return run.reporter.step({ ...event.progress, isErrorReachable });
      }
      if ("answer" in event && strengthOf(event.answer.verdict) === "complete" && !isErrorReachable)
        onKnown?.(event.answer);
      if (event.kind === "bound" && isBetter(event.answer.details.learned, learned)) {
        learned = event.answer.details.learned;
        if (portfolio.attempts.every((a) => a.answer === null || a.answer.verdict.kind === "unknown"))
          onKnown?.(withLearned(unfinished("incomplete")));
      }
      if (attempt.isRunning || proofTraits(attempt.engine).domains !== "infers") return;
      const mining = requests.find(({ strategy }) => proofTraits(strategy.name).candidates === "mined");
      if (mining !== undefined && isUnbounded(attempt) && !hasWideIntegers(subject.problem)) {
        portfolio.cancel(mining.strategy.name);
        portfolio.add({ ...mining, options: { ...mining.options, isChosen: true } }, mining.strategy.delay);
      }
      // Houdini would not shorten an invariant, and guards need the finite domains that IC3 has failed to find.
      for (const other of portfolio.attempts)
        if (isDecided(attempt) ? usesSpecPredicates(other) : proofTraits(other.engine).domains === "needs")
          portfolio.cancel(other.engine);
    },
  };
  const portfolio = new Portfolio(executor, policy, inWorker === undefined ? 1 : 2, run);
  for (const request of requests) portfolio.add(request, request.strategy.delay);
  return withLearned(bestProof(await portfolio.run(), subject));
}

/** Prefers the lemmas that include more of the given ones, and then the more numerous ones. */
function isBetter(found: Learned | undefined, known: Learned | undefined): boolean {
  if (found === undefined || known === undefined) return found !== undefined;
  return (known.unproved.length - found.unproved.length || found.conjuncts.length - known.conjuncts.length) >= 0;
}

function weightOf({ name, weight }: ProofStrategy, attempts: readonly Attempt<string>[]): number {
  const { domains, candidates } = proofTraits(name);
  if (domains === "needs" && attempts[0].progress?.hasOpenDomains === true) return tuning.prove.idleGuards;
  // an invariant made of the spec's own predicates is more readable than a mined one
  if (candidates === "mined" && attempts.some((a) => usesSpecPredicates(a) && a.isRunning && a.answer === null))
    return 1;
  return attempts.some((a) => a.engine === name && a.answer !== null) ? Math.min(1, weight) : weight;
}

const usesSpecPredicates = ({ engine }: Attempt<string>): boolean => proofTraits(engine).candidates === "stated";

/** Whether IC3 has met unbounded values, which the random walks of `hasWideIntegers` can miss. */
const isUnbounded = ({ answer }: Attempt<string>): boolean =>
  answer?.verdict.kind === "unknown" && answer.verdict.isUnbounded === true;

/**
 * Whether a strategy has ended with a proof or an error. A complete search does not count: `prove` still wants an
 * invariant.
 */
const isDecided = ({ answer, isRunning }: Attempt<string>): boolean =>
  answer !== null && !isRunning && answer.verdict.kind !== "unknown" && answer.verdict.kind !== "holds";

/** Returns the second at which `prove` ends. A proof ends the run, unless its invariant is hard to read or names
 *  elements of a set, and another strategy may improve on it: `smaller` with a proof for any size, or `guards` with a
 *  shorter invariant. */
function endOfProof(attempts: readonly Attempt<string>[], problem: Problem): number {
  const [main, ...others] = attempts;
  if (main.failure !== null || attempts.some(isRefuted)) return 0;
  const decided = attempts.filter(isDecided);
  if (decided.length === 0) {
    const isHoudiniLast = attempts.every(
      (a) => !a.isRunning || (a !== main && usesSpecPredicates(a) && a.answer === null),
    );
    return isHoudiniLast ? Math.max(...attempts.map((a) => a.seconds)) + tuning.prove.houdiniAlone : Infinity;
  }
  const { readableClauses, hopelessClauses, minWait, shorterWait, generalWait } = tuning.prove;
  const clauses = Math.min(...decided.map((a) => a.answer?.details.certificate?.clauses ?? 0));
  const since = Math.min(...decided.map((a) => a.seconds));
  const mayImprove = (aspect: "size" | "length"): boolean =>
    others.some((a) => proofTraits(a.engine).improves === aspect && a.isRunning);
  const mayShorten = mayImprove("length") && !others.some(isDecided) && clauses < hopelessClauses;
  const maxWait = mayImprove("size") ? generalWait : mayShorten ? shorterWait : 0;
  const fixesSize = ({ answer }: Attempt<string>): boolean =>
    answer !== null && setsNamedBy(answer, problem).length > 0;
  const isFinal = clauses <= readableClauses && !(mayImprove("size") && decided.every(fixesSize));
  return isFinal ? 0 : since + Math.min(maxWait, Math.max(minWait, 2 * since));
}

function unfinished(reason: "interrupted" | "timeout" | "incomplete"): Result {
  return {
    ...bareResult({ kind: "unknown", depth: 0, reason, detail: "the proof was not finished" }),
    engine: "ic3",
    solver: "talus-sat",
  };
}

function bestProof(attempts: readonly Attempt<string>[], { run }: Subject): ProofResult {
  const [main] = attempts;
  const best = ranked(attempts).find(({ answer }) => answer !== null && strengthOf(answer.verdict) !== "unknown");
  const failure =
    main.failure ?? (best === undefined ? attempts.find((a) => a.failure?.failure === "bug")?.failure : null);
  if (failure != null) throw failure.error ?? new InternalError(failure.message);
  const reason = run.budget.signal.aborted ? "interrupted" : "timeout";
  // if mining has run, its reason for `unknown` says more than IC3's lack of finite domains
  const mined = attempts.find(
    (a) => proofTraits(a.engine).candidates === "mined" && a.answer?.engine != null && !main.isRunning,
  );
  const result = best?.answer ?? mined?.answer ?? main.answer ?? unfinished(reason);
  // the scheduler stops a strategy by its signal, whatever the cause
  const verdict: Verdict =
    result.verdict.kind === "unknown" && result.verdict.reason === "interrupted"
      ? { ...result.verdict, reason }
      : result.verdict;
  return {
    ...result,
    verdict,
    engine: result.engine ?? "ic3",
    solver: result.solver ?? "talus-sat",
    warnings: [...result.warnings, ...failureWarnings(attempts, verdict)],
    stats: { solverSeconds: 0, terms: 0, ...result.stats },
  };
}
