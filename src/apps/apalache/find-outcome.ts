// Decides what `talus apalache check` and `simulate` report. Printing is left to `run-apalache.ts`.
import { type Checked, isCounterexample, type NoError, noErrorIn, type Verdict } from "../../commands/answer/index.ts";
import { longestBehaviour, withBadPrefixes } from "../../commands/api/apalache-queries.ts";
import { assumedInvariants } from "../../commands/api/assumed-invariants.ts";
import type { GraphSize } from "../../commands/api/searched-graph.ts";
import { invariant } from "../../base/invariant.ts";
import type { Diagnostic } from "../../core/diagnostic/index.ts";
import type { Trace } from "../../core/trace/index.ts";
import { type Model, pose } from "../../frontend/model/index.ts";
import { check } from "../../commands/api/check.ts";
import type { SearchRequest } from "./arguments.ts";
import { withInvariantFilter } from "./read-apalache-model.ts";
import type { Options } from "../../commands/api/options.ts";
import { simulateRuns } from "./simulate-runs.ts";

/** The result of `check` or `simulate`. */
export type Outcome = Passed | Failed;

interface Output {
  readonly warnings: readonly Diagnostic[];
  readonly examples: readonly Trace[];
}

export interface Passed extends Output {
  readonly kind: "passed";
  /** Only `noErrorIn` returns one, and only if nothing was left out. */
  readonly success: NoError;
  /** A phrase that qualifies the success. It is printed after the bound. */
  readonly caveat: string;
  /** Whether no behaviour reaches the bound; absent where that is not known. */
  readonly isTooShort?: boolean;
  /** The size of the state graph, if a search has counted it. */
  readonly graph?: GraphSize | undefined;
}

export interface Failed extends Output {
  readonly kind: "failed";
  /** Counterexamples, or why there is no result. Not empty. */
  readonly failures: readonly Verdict[];
}

/**
 * Checks the properties within the bound, and then checks for deadlock. Apalache's deadlock is not TLC's: it means that
 * no behaviour is as long as the bound. Unless the first search has met such a behaviour, a separate one looks for a
 * longest one, which also supplies the example trace of `check`.
 */
export async function findOutcome(model: Model, request: SearchRequest, given: Options): Promise<Outcome> {
  const options: Options = { ...given, undefinedValues: "skip" };
  const checksDeadlock = !(request.noDeadlock ?? model.config?.checkDeadlock === false);
  const filteredModel = withInvariantFilter(model, request.filter);
  const simulated =
    request.command === "simulate" ? await simulateRuns(filteredModel, request, checksDeadlock, options) : null;
  const found = simulated ?? (await searchFiltered(model, filteredModel, request, options));
  if (found.kind === "failed")
    return { ...found, failures: found.failures.map((failure) => withOriginalName(failure, model, filteredModel)) };
  if (found.isTooShort === false) return found;

  const { warnings, examples } = found;
  const failed = (verdict: Verdict): Failed => ({ kind: "failed", failures: [verdict], warnings, examples });
  const longest = await longestBehaviour(model, request.length, { ...options, onProgress: undefined });
  if ("kind" in longest) {
    // a verdict instead of a trace: the search failed, which matters only if its result was requested
    if (!checksDeadlock && !request.outputTraces) return found;
    const isSearched = longest.kind === "unknown" && simulated === null && found.caveat === "";
    return failed(isSearched ? { ...longest, depth: request.length, otherwise: "no error up to depth" } : longest);
  }
  const isTooShort = longest.states.length <= request.length;
  if (isTooShort && checksDeadlock) return failed({ kind: "deadlock", trace: longest });
  return {
    ...found,
    isTooShort,
    examples: simulated === null && longest.states.length > 0 ? [longest] : examples,
  };
}

/** The filter wraps each invariant in an IF. This names a violated one as the user wrote it. */
function withOriginalName(verdict: Verdict, model: Model, filteredModel: Model): Verdict {
  if (verdict.kind !== "violated") return verdict;
  const index = filteredModel.request.invariants?.indexOf(verdict.property) ?? -1;
  return { ...verdict, property: model.request.invariants?.[index] ?? verdict.property };
}

/** If the initial predicate assumes the invariants, their induction runs beside the searches. It cannot see through the
 *  filter, so it runs without: a success then holds for any filter, and any other outcome is decided again with it. */
async function searchFiltered(
  model: Model,
  filtered: Model,
  request: SearchRequest,
  options: Options,
): Promise<Outcome> {
  // a longer search without the filter may cost far more than the user has asked for
  const isAffordable = filtered === model ? request.length > 0 : request.length === 1;
  const triesInduction = isAffordable && request.maxErrors === 1 && assumedInvariants(model).length > 0;
  const outcome = triesInduction ? await search(model, request, options, true) : null;
  return outcome !== null && (outcome.kind === "passed" || filtered === model)
    ? outcome
    : search(filtered, request, options);
}

/** Runs `check` without the provers that infer invariants, and stops it once the properties hold up to the bound, which
 *  is all that Apalache checks. */
async function search(
  model: Model,
  request: SearchRequest,
  options: Options,
  triesInduction = false,
): Promise<Outcome> {
  const { length, maxErrors, view, outputTraces } = request;
  const decided = new AbortController();
  let earlySuccess: Checked | undefined;
  const problem = pose(model, { traceInvariants: true }).problem;
  // without a SPECIFICATION, a lasso that violates a temporal property must be closed by a step of Next
  const stutters = model.config?.specification != null || (problem?.liveness.length ?? 0) === 0;
  const apalacheSemantics: Options = { stutters, choosesUndefined: true, length, looksBeyond: false };
  const engines = triesInduction && problem?.liveness.length === 0 ? withInduction(length) : withWalks;
  const last = await check(model, {
    ...options,
    ...apalacheSemantics,
    ...(maxErrors > 1 ? { maxErrors, view } : {}),
    ...(maxErrors > 1 || !stutters ? { engines: ["bounded"] } : engines),
    findVacuous: false,
    signal: AbortSignal.any([decided.signal, ...(options.signal === undefined ? [] : [options.signal])]),
    onDraft: (partial) => {
      if (!holdsUpTo(noErrorIn(partial), length)) return;
      earlySuccess ??= partial;
      decided.abort();
    },
  });
  // the abort after an early success may turn the final verdict into `unknown`
  const ended = last.verdict.kind === "unknown" ? (earlySuccess ?? last) : last;
  const result = decided.signal.aborted ? await withBadPrefixes(ended, { ...options, ...apalacheSemantics }) : ended;
  const { verdict, others, warnings } = result;
  if (verdict.kind !== "holds")
    return { kind: "failed", failures: [verdict, ...others.filter(isCounterexample)], warnings, examples: [] };
  const success = noErrorIn(result);
  invariant(success !== null, "a result that holds has no omissions");
  const caveat = verdict.sampled === undefined ? "" : ` (not checked: states that depend on ${verdict.sampled})`;
  // a walk of the cross-check is a behaviour, so one that reaches the bound saves the search for another
  const isLongEnough = !outputTraces && (result.stats.longestSample ?? 0) > length;
  return { kind: "passed", success, warnings, caveat, examples: [], ...(isLongEnough && { isTooShort: false }) };
}

const withWalks: Options = { engines: ["bounded", "explore", "walks"] };

/** Walks of one step add nothing to the bounded search, and would keep an undecided run going. */
const withInduction = (length: number): Options => ({
  engines: length > 1 ? ["bounded", "explore", "walks", "proof"] : ["bounded", "explore", "proof"],
  strategies: ["inductive"],
});

function holdsUpTo(success: NoError | null, length: number): boolean {
  return success?.kind === "holds" && success.depth >= length && success.sampled === undefined;
}
