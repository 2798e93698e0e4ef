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

/** Checks the properties within the bound, and then for deadlock: in Apalache's sense, no behaviour reaches the
 *  bound. */
export async function findOutcome(model: Model, request: ApalacheRequest, given: Options): Promise<Outcome> {
  const options: Options = { ...given, undefinedValues: "skip" };
  const checksDeadlock = !(request.noDeadlock ?? model.config?.checkDeadlock === false);
  const filteredModel = withInvariantFilter(model, request.filter);
  const simulated =
    request.command === "simulate" ? await simulateRuns(filteredModel, request, checksDeadlock, options) : null;
  const found = simulated ?? (await search(filteredModel, request, options));
  const unfiltered = (name: string): string =>
    model.request.invariants?.[filteredModel.request.invariants?.indexOf(name) ?? -1] ?? name;
  const failures = found.failures.map((v) => (v.kind === "violated" ? { ...v, property: unfiltered(v.property) } : v));
  if (failures.length > 0 || found.isTooShort === false) return { ...found, failures };
  const longest = await longestBehaviour(model, request.length, { ...options, onProgress: undefined });
  if ("kind" in longest) return checksDeadlock || request.outputTraces ? { ...found, failures: [longest] } : found;
  const isTooShort = longest.states.length <= request.length;
  if (isTooShort && checksDeadlock) return { ...found, failures: [{ kind: "deadlock", trace: longest }] };
  return {
    ...found,
    isTooShort,
    examples: simulated === null && longest.states.length > 0 ? [longest] : found.examples,
  };
}

/** Runs `check` without its provers, and stops it once the properties hold up to the bound, which is all that Apalache
 *  checks. */
async function search(model: Model, { length, maxErrors, view }: ApalacheRequest, options: Options): Promise<Outcome> {
  const decided = new AbortController();
  let earlySuccess: Checked | undefined;
  const problem = pose(model, { traceInvariants: true }).problem;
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
      if (partial.verdict.kind !== "holds" || partial.verdict.depth < length || partial.verdict.sampled !== undefined)
        return;
      earlySuccess ??= partial;
      decided.abort();
    },
  });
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
