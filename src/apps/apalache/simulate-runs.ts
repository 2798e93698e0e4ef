import type { Checked } from "../../answer/index.ts";
import type { Options } from "../../api/options.ts";
import { sampleWalks } from "../../api/sample-walks.ts";
import { isUnsupportedByWalks, simulate } from "../../api/simulate.ts";
import { symbolicRuns } from "../../api/symbolic-runs.ts";
import { plural } from "../../base/format-count.ts";
import type { Trace } from "../../core/trace/index.ts";
import { type Model, pose } from "../../frontend/model/index.ts";
import type { ApalacheRequest } from "./arguments.ts";
import type { Outcome } from "./find-outcome.ts";

/** Whether the runs ended without finding a violation. */
const foundNoViolation = ({ verdict }: Checked): boolean => verdict.kind === "unknown" && verdict.cause === "walks";

/** Runs Apalache's `simulate`: chooses actions at random, and lets the solver choose their data. Concrete walks supply
 *  the example traces, and replace the solver where it cannot be used. Returns null if random runs cannot answer the
 *  request; the caller then uses the bounded search, which covers every run. */
export async function simulateRuns(
  model: Model,
  request: ApalacheRequest,
  checksDeadlock: boolean,
  options: Options,
): Promise<Outcome | null> {
  const { length, maxRuns, maxErrors, outputTraces, properties = model.config?.properties ?? [] } = request;
  if (maxErrors > 1 || properties.length > 0) return null;
  const withDeadlockCheck = { ...model, request: { ...model.request, deadlock: checksDeadlock } };
  const symbolic = await symbolicRuns(withDeadlockCheck, maxRuns, { ...options, length, choosesUndefined: true });
  const { verdict, stats } = symbolic;
  // W310 is about a configuration that checks only for deadlock
  const warnings = symbolic.warnings.filter(({ code }) => code !== "W310");
  const failed = ({ verdict: failure }: Checked): Outcome => ({
    failures: [failure],
    warnings,
    caveat: "",
    examples: [],
  });
  if (verdict.kind !== "unknown") return verdict.kind === "holds" ? null : failed(symbolic);
  const isUndecided = !foundNoViolation(symbolic);
  // if only a later run hits a limit, the cause is a set that is too large for concrete walks as well
  if (isUndecided && (verdict.reason !== "incomplete" || stats.runs > 1)) return failed(symbolic);
  const examples: Trace[] = [];
  const needsWalks = (outputTraces || isUndecided) && pose(model).problem !== null;
  const walked = needsWalks ? await walk(model, request, options, examples) : null;
  const passed = (runs: string, longest: number | undefined): Outcome => ({
    failures: [],
    warnings,
    caveat: ` in ${runs} (this is not a proof)`,
    examples,
    ...(longest === length ? { isTooShort: false } : {}),
  });
  // the walks stop at an undefined value, which the symbolic runs have already handled
  const walksFailed = walked !== null && !foundNoViolation(walked) && !isUnsupportedByWalks(walked);
  if (walksFailed && (isUndecided || walked.verdict.kind !== "evaluation-error")) return failed(walked);
  if (!isUndecided) return passed(verdict.detail, stats.longest);
  if (walked === null || !foundNoViolation(walked)) return failed(symbolic);
  return passed(
    `${plural(maxRuns, "random run")} with random data, because ${verdict.detail}`,
    walked.details.walks?.longest,
  );
}

async function walk(model: Model, request: ApalacheRequest, options: Options, examples: Trace[]): Promise<Checked> {
  const common = { ...options, walks: request.maxRuns, length: request.length };
  return request.outputTraces
    ? (await sampleWalks(model, { ...common, mode: "simulate", onWalk: (trace) => examples.push(trace) })).answer
    : simulate(model, { ...common, uniform: true });
}
