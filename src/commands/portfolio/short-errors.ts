// `prove` is often given a false invariant. The searches of `check` find a short counterexample far sooner than a
// prover, which first encodes the whole step. Only their errors count: they add no coverage.
import { withoutChecks } from "../../core/ir/checks-of.ts";
import { sampledError } from "../../engines/shared/cross-check/sampled-error.ts";
import { abandonAfter, tuning } from "../../runtime/index.ts";
import { checkAssumptions } from "../../semantics/verdict/check-assumptions.ts";
import { verdictOf } from "../../semantics/verdict/conclude.ts";
import { evidenceOf, unanswered } from "../../semantics/verdict/evidence.ts";
import { silentReporter } from "../../semantics/verdict/report.ts";
import { type Counterexample, isCounterexample } from "../../semantics/verdict/verdict.ts";
import { hiddenInput } from "../../engines/shared/states/hidden-input.ts";
import type { Options } from "../task/options.ts";
import { inlineOptions } from "../task/run.ts";
import type { Result } from "../task/strategy-events.ts";
import { type Attempt, hasResult, ownVerdict } from "./attempt.ts";
import { runCheckPortfolio } from "./check-portfolio.ts";
import { executorOf, type Request } from "./executors.ts";
import { isShortest, violationsIn } from "./join-attempts.ts";
import { requestWith } from "./plan-check.ts";
import { traceLength } from "./rank.ts";
import { isBoundedSearch, isSampler } from "./roles.ts";
import type { Strategy, Subject } from "./strategy.ts";

type SearchTask = Subject & { readonly options: Options };

const engines = ["bounded", "explore", "walks"] as const;

/** Looks for an error before any prover starts: by a trial of the explicit search, and in the walks that the
 *  cross-check of a proof takes anyway. Returns null if nothing is known, and "none" if no search is of use: the trial
 *  has seen every state, or has met an error that the provers must report. */
export async function errorAtOnce(task: SearchTask): Promise<Result | "none" | null> {
  const { trial, seconds } = tuning.prove.errors;
  if (checkAssumptions(task.problem) !== null) return "none";
  const tried = await runSearches(task, ["explore"], trial);
  const early = errorAmong(tried, task);
  if (early !== null) return early;
  if (tried.some(hasResult)) return "none";
  const sampled = sampledError(task.problem);
  return sampled && errorAmong(await runSearches(task, engines, seconds, sampled), task, sampled);
}

/** Runs the searches beside the provers. Returns null if they find no error within their work. */
export async function searchForErrors(task: SearchTask): Promise<Result | null> {
  return errorAmong(await runSearches(task, engines, tuning.prove.errors.seconds), task);
}

/** Runs engines in this thread on the safety checks. With a `known` error, they only look for a shorter one. */
function runSearches(
  { model, problem: posed, options: { seed }, run }: SearchTask,
  names: readonly (typeof engines)[number][],
  workSeconds: number,
  known?: Counterexample,
): Promise<readonly Attempt[]> {
  const problem = { ...withoutChecks(posed, "possible"), liveness: [], postcondition: null, periodic: null };
  const { weights, boundedDelay, overrun, megabytes } = tuning.prove.errors;
  const options = {
    ...inlineOptions,
    minimize: "full",
    seed,
    beyondLength: true,
    crossCheck: false,
    memoryMegabytes: megabytes,
    compile: "never",
  } as const;
  const requests = names.map((name): Request => {
    const request = requestWith(name, options, { weight: weights[name] });
    if (isBoundedSearch(request)) return { ...request, delay: boundedDelay };
    const first = isSampler(request) ? known : undefined;
    return { ...request, load: async () => limited(await request.load(), overrun * workSeconds, first) };
  });
  const subject = { model: { ...model, problem }, problem, run: { ...run, reporter: silentReporter } };
  return runCheckPortfolio({
    ...{ requests, executor: executorOf(subject), workers: 1, run: subject.run },
    objective: { options: {}, workSeconds },
    hidesStates: problem.view !== null || hiddenInput(problem) !== null,
  });
}

/** An explicit search yields only between states, so it gets a hard limit. Its first run answers with the `known`
 *  error. */
function limited(strategy: Strategy, seconds: number, known: Counterexample | undefined): Strategy {
  const run: Strategy["run"] = async (task) => {
    if (known !== undefined && task.options.walkLength === undefined) return resultOf(known);
    return (
      (await abandonAfter({ taskSeconds: seconds }, () => strategy.run(task))) ??
      unanswered("interrupted", "out of work")
    );
  };
  return { ...strategy, run };
}

const resultOf = (error: Counterexample): Result => ({
  ...evidenceOf([error]),
  depth: traceLength(error),
  engine: "simulation",
});

/** Returns the best counterexample; null if an evaluation error comes first. Whether an expression can be evaluated
 *  depends on the engine, so the provers decide that. */
function errorAmong(attempts: readonly Attempt[], { run }: SearchTask, known?: Counterexample): Result | null {
  const found = violationsIn(attempts).at(0);
  const verdict = found && ownVerdict(found);
  if (verdict !== undefined && (!isCounterexample(verdict) || verdict.kind === "evaluation-error")) return null;
  const result = found?.answer ?? (known && resultOf(known));
  if (result === undefined) return null;
  const isKnownShortest = found !== undefined && isShortest(found, attempts);
  if (!isKnownShortest) run.reporter.note("A random walk found the trace. It may not be a shortest one.");
  const depth = traceLength(verdictOf(result));
  const details = { isShortest: isKnownShortest };
  return { ...evidenceOf([verdictOf(result)]), depth, engine: result.engine, solver: result.solver, details };
}
