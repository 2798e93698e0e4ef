// Decides what `talus apalache check` and `simulate` report. Printing is left to `run-apalache.ts`.
import { type Checked, isCounterexample, type Verdict } from "../../answer/index.ts";
import { longestBehaviour } from "../../api/longest-behaviour.ts";
import type { Diagnostic } from "../../core/diagnostic/index.ts";
import type { Trace } from "../../core/trace/index.ts";
import { type Model, pose } from "../../frontend/model/index.ts";
import { check } from "../../api/check.ts";
import type { ApalacheRequest } from "./arguments.ts";
import { withInvariantFilter } from "./read-apalache-model.ts";
import type { Options } from "../../api/options.ts";
import { simulateRuns } from "./simulate-runs.ts";

/** The result of `check` or `simulate`. */
export interface Outcome {
  /** Counterexamples, or why there is no result; empty for a success. */
  readonly failures: readonly Verdict[];
  readonly warnings: readonly Diagnostic[];
  /** A phrase that qualifies a success. It is printed after the bound. */
  readonly caveat: string;
  readonly examples: readonly Trace[];
  /** Whether no behaviour reaches the bound; absent where that is not known. */
  readonly isTooShort?: boolean;
}

/**
 * Checks the properties within the bound, and then checks for deadlock. Apalache's deadlock is not TLC's: it means that
 * no behaviour is as long as the bound. So it is decided by a separate search for a longest behaviour, which also
 * supplies the example trace of `check`.
 */
export async function findOutcome(model: Model, request: ApalacheRequest, given: Options): Promise<Outcome> {
  const options: Options = { ...given, undefinedValues: "skip" };
  const checksDeadlock = !(request.noDeadlock ?? model.config?.checkDeadlock === false);
  const filteredModel = withInvariantFilter(model, request.filter);
  const simulated =
    request.command === "simulate" ? await simulateRuns(filteredModel, request, checksDeadlock, options) : null;
  const found = simulated ?? (await search(filteredModel, request, options));
  const failures = found.failures.map((failure) => withOriginalName(failure, model, filteredModel));
  if (failures.length > 0 || found.isTooShort === false) return { ...found, failures };

  const longest = await longestBehaviour(model, request.length, { ...options, onProgress: undefined });
  if ("kind" in longest) {
    // a verdict instead of a trace: the search failed, which matters only if its result was requested
    return checksDeadlock || request.outputTraces ? { ...found, failures: [longest] } : found;
  }
  const isTooShort = longest.states.length <= request.length;
  if (isTooShort && checksDeadlock) return { ...found, failures: [{ kind: "deadlock", trace: longest }] };
  return {
    ...found,
    isTooShort,
    examples: simulated === null && longest.states.length > 0 ? [longest] : found.examples,
  };
}

/** The filter wraps each invariant in an IF. This names a violated one as the user wrote it. */
function withOriginalName(verdict: Verdict, model: Model, filteredModel: Model): Verdict {
  if (verdict.kind !== "violated") return verdict;
  const index = filteredModel.request.invariants?.indexOf(verdict.property) ?? -1;
  return { ...verdict, property: model.request.invariants?.[index] ?? verdict.property };
}

/** Runs `check` without its provers, and stops it once the properties hold up to the bound, which is all that Apalache
 *  checks. */
async function search(model: Model, { length, maxErrors, view }: ApalacheRequest, options: Options): Promise<Outcome> {
  const decided = new AbortController();
  let earlySuccess: Checked | undefined;
  const problem = pose(model, { traceInvariants: true }).problem;
  // without a SPECIFICATION, a lasso that violates a temporal property must be closed by a step of Next
  const stutters = model.config?.specification != null || (problem?.liveness.length ?? 0) === 0;
  const apalacheSemantics: Options = { stutters, choosesUndefined: true };
  const last = await check(model, {
    ...options,
    ...apalacheSemantics,
    ...(maxErrors > 1 ? { maxErrors, view } : {}),
    engines: maxErrors > 1 || !stutters ? ["bounded"] : ["bounded", "explore", "walks"],
    length,
    looksBeyond: false,
    findVacuous: false,
    signal: AbortSignal.any([decided.signal, ...(options.signal === undefined ? [] : [options.signal])]),
    onDraft: (partial) => {
      if (!holdsUpTo(partial.verdict, length)) return;
      earlySuccess ??= partial;
      decided.abort();
    },
  });
  // the abort after an early success may turn the final verdict into `unknown`
  const { verdict, others, warnings } = last.verdict.kind === "unknown" ? (earlySuccess ?? last) : last;
  if (verdict.kind !== "holds")
    return { failures: [verdict, ...others.filter(isCounterexample)], warnings, caveat: "", examples: [] };
  const unchecked = verdict.except ?? (verdict.sampled && `states that depend on ${verdict.sampled}`);
  return {
    failures: [],
    warnings,
    caveat: unchecked === undefined ? "" : ` (not checked: ${unchecked})`,
    examples: [],
  };
}

function holdsUpTo(verdict: Verdict, length: number): boolean {
  return verdict.kind === "holds" && verdict.depth >= length && verdict.sampled === undefined;
}
