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

const isMiss = ({ verdict }: Checked): boolean => verdict.kind === "unknown" && verdict.cause === "walks";

/** Apalache's `simulate`: random actions, and the solver for their data. Concrete walks give the examples, and stand in
 *  where the solver cannot be used. Null where runs cannot answer the request; the bounded search then covers every run. */
export async function simulateRuns(
  model: Model,
  request: ApalacheRequest,
  checksDeadlock: boolean,
  options: Options,
): Promise<Outcome | null> {
  const { length, maxRuns, maxErrors, outputTraces, properties = model.config?.properties ?? [] } = request;
  if (maxErrors > 1 || properties.length > 0) return null;
  const asked = { ...model, request: { ...model.request, deadlock: checksDeadlock } };
  const solved = await symbolicRuns(asked, maxRuns, { ...options, length, choosesUndefined: true });
  const { verdict, stats } = solved;
  // W310 is about a configuration that checks only for deadlock
  const warnings = solved.warnings.filter(({ code }) => code !== "W310");
  const failed = ({ verdict: failure }: Checked): Outcome => ({
    failures: [failure],
    warnings,
    caveat: "",
    examples: [],
  });
  if (verdict.kind !== "unknown") return verdict.kind === "holds" ? null : failed(solved);
  const isUndecided = !isMiss(solved);
  // if only a later run hits a limit, the cause is a set that is too large for concrete walks as well
  if (isUndecided && (verdict.reason !== "incomplete" || stats.runs > 1)) return failed(solved);
  const examples: Trace[] = [];
  const isWalked = (outputTraces || isUndecided) && pose(model).problem !== null;
  const walked = isWalked ? await walk(model, request, options, examples) : null;
  const passed = (runs: string, longest: number | undefined): Outcome => ({
    failures: [],
    warnings,
    caveat: ` in ${runs} (this is not a proof)`,
    examples,
    ...(longest === length ? { isTooShort: false } : {}),
  });
  // the walks stop at an undefined value, which the symbolic runs have already handled
  const isFound = walked !== null && !isMiss(walked) && !isUnsupportedByWalks(walked);
  if (isFound && (isUndecided || walked.verdict.kind !== "evaluation-error")) return failed(walked);
  if (!isUndecided) return passed(verdict.detail, stats.longest);
  if (walked === null || !isMiss(walked)) return failed(solved);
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
