import { type Checked, isCounterexample, type Verdict } from "../../answer/index.ts";
import { longestBehaviour } from "../../api/longest-behaviour.ts";
import type { Diagnostic } from "../../core/diagnostic/index.ts";
import type { Trace } from "../../core/trace/index.ts";
import { type Model, pose } from "../../frontend/model/index.ts";
import { check } from "../../api/check.ts";
import type { ApalacheRequest } from "./arguments.ts";
import { filtered } from "./read-apalache-model.ts";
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

/** Checks the properties within the bound, and then for deadlock: in Apalache's sense, no behaviour reaches the bound. */
export async function findOutcome(model: Model, request: ApalacheRequest, given: Options): Promise<Outcome> {
  const options: Options = { ...given, undefinedValues: "skip" };
  const checksDeadlock = !(request.noDeadlock ?? model.config?.checkDeadlock === false);
  const asked = filtered(model, request.filter);
  const walked = request.command === "simulate" ? await simulateRuns(asked, request, checksDeadlock, options) : null;
  const found = walked ?? (await search(asked, request, options));
  const unfiltered = (name: string): string =>
    model.request.invariants?.[asked.request.invariants?.indexOf(name) ?? -1] ?? name;
  const failures = found.failures.map((v) => (v.kind === "violated" ? { ...v, property: unfiltered(v.property) } : v));
  if (failures.length > 0 || found.isTooShort === false) return { ...found, failures };
  const longest = await longestBehaviour(model, request.length, { ...options, onProgress: undefined });
  if ("kind" in longest) return checksDeadlock || request.outputTraces ? { ...found, failures: [longest] } : found;
  const isTooShort = longest.states.length <= request.length;
  if (isTooShort && checksDeadlock) return { ...found, failures: [{ kind: "deadlock", trace: longest }] };
  return { ...found, isTooShort, examples: walked === null && longest.states.length > 0 ? [longest] : found.examples };
}

/** Runs `check` without its provers, and stops it once the properties hold up to the bound: Apalache asks no more. */
async function search(model: Model, { length, maxErrors, view }: ApalacheRequest, options: Options): Promise<Outcome> {
  const decided = new AbortController();
  let early: Checked | undefined;
  const problem = pose(model, { traceInvariants: true }).problem;
  const stutters = model.config?.specification != null || (problem?.liveness.length ?? 0) === 0;
  const own: Options = { stutters, choosesUndefined: true };
  const last = await check(model, {
    ...options,
    ...own,
    ...(maxErrors > 1 ? { maxErrors, view } : {}),
    engines: maxErrors > 1 || !stutters ? ["bounded"] : ["bounded", "explore", "walks"],
    length,
    looksBeyond: false,
    findVacuous: false,
    signal: AbortSignal.any([decided.signal, ...(options.signal === undefined ? [] : [options.signal])]),
    onDraft: (draft) => {
      if (draft.verdict.kind !== "holds" || draft.verdict.depth < length || draft.verdict.sampled !== undefined) return;
      early ??= draft;
      decided.abort();
    },
  });
  const { verdict, others, warnings } = last.verdict.kind === "unknown" ? (early ?? last) : last;
  if (verdict.kind !== "holds")
    return { failures: [verdict, ...others.filter(isCounterexample)], warnings, caveat: "", examples: [] };
  const left = verdict.except ?? (verdict.sampled && `states that depend on ${verdict.sampled}`);
  return { failures: [], warnings, caveat: left === undefined ? "" : ` (not checked: ${left})`, examples: [] };
}
