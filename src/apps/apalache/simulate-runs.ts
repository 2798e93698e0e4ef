import { type Checked, type NoError, noErrorIn } from "../../commands/answer/index.ts";
import type { Options } from "../../commands/api/options.ts";
import { sampleWalks } from "../../commands/api/sample-walks.ts";
import { isUnsupportedByWalks, simulate } from "../../commands/api/simulate.ts";
import { symbolicRuns } from "../../commands/api/apalache-queries.ts";
import { plural } from "../../base/format-count.ts";
import type { Trace } from "../../core/trace/index.ts";
import { type Model, pose } from "../../frontend/model/index.ts";
import type { SearchRequest } from "./arguments.ts";
import type { Outcome } from "./find-outcome.ts";

/** Whether the runs ended without finding a violation. */
const foundNoViolation = ({ verdict }: Checked): boolean => verdict.kind === "unknown" && verdict.cause === "walks";

/** The omissions of a symbolic run for which concrete walks can stand in. None of them is a sign of an error. */
const replacedByWalks: readonly Checked["omissions"][number]["reason"][] = ["unsupported", "values", "undecided"];

/**
 * Runs Apalache's `simulate` in up to two phases:
 * 1. Symbolic runs choose actions at random, and let the solver choose their data.
 * 2. Concrete random walks supply the example traces, and replace the symbolic runs if the solver cannot be used.
 *
 * Returns null if random runs cannot answer the request. The caller then uses the bounded search, which covers every
 * run.
 */
export async function simulateRuns(
  model: Model,
  request: SearchRequest,
  checksDeadlock: boolean,
  options: Options,
): Promise<Outcome | null> {
  const { length, maxRuns, maxErrors, outputTraces } = request;
  const properties = request.properties ?? model.config?.properties ?? [];
  if (maxErrors > 1 || properties.length > 0) return null;

  const withDeadlockCheck = { ...model, request: { ...model.request, deadlock: checksDeadlock } };
  const symbolic = await symbolicRuns(withDeadlockCheck, maxRuns, { ...options, length, choosesUndefined: true });
  const { verdict, stats } = symbolic;
  // W310 is about a configuration that checks only for deadlock
  const warnings = symbolic.warnings.filter(({ code }) => code !== "W310");
  if (verdict.kind === "holds") return null;
  if (verdict.kind !== "unknown") return failure(symbolic, warnings);
  const isUndecided = !foundNoViolation(symbolic);
  // Walks help only if the first run was unsupported. If a later one is, a set has grown too large for them as well.
  if (isUndecided && (verdict.reason !== "incomplete" || stats.runs > 1)) return failure(symbolic, warnings);

  const examples: Trace[] = [];
  const needsWalks = (outputTraces || isUndecided) && pose(model).problem !== null;
  const walked = needsWalks ? await walk(model, request, options, examples) : null;
  if (walked !== null && isWalkFailure(walked, isUndecided)) return failure(walked, warnings);

  const outcome = (success: NoError | null, description: string, longestRun: number | undefined): Outcome => {
    if (success === null) return failure(symbolic, warnings);
    const caveat = ` in ${description} (this is not a proof)`;
    const reached = longestRun === length ? { isTooShort: false } : {};
    return { kind: "passed", success, warnings, caveat, examples, ...reached };
  };
  if (!isUndecided) return outcome(noErrorIn(symbolic), verdict.detail, stats.longest);
  // a run that is undecided and names no omission may have met anything
  if (walked === null || symbolic.omissions.length === 0) return failure(symbolic, warnings);
  const open = symbolic.omissions.filter(({ reason }) => !replacedByWalks.includes(reason));
  const description = `${plural(maxRuns, "random run")} with random data, because ${verdict.detail}`;
  return outcome(noErrorIn(walked, open), description, walked.details.walks?.longest);
}

function failure({ verdict }: Checked, warnings: Outcome["warnings"]): Outcome {
  return { kind: "failed", failures: [verdict], warnings, examples: [] };
}

/** Whether the walks found something to report. An evaluation error counts only if they replace the symbolic runs,
 *  which otherwise have handled undefined values already. */
function isWalkFailure(walked: Checked, replacesSymbolicRuns: boolean): boolean {
  if (foundNoViolation(walked) || isUnsupportedByWalks(walked)) return false;
  return replacesSymbolicRuns || walked.verdict.kind !== "evaluation-error";
}

/** Takes the concrete walks. With `--output-traces`, it adds each to `examples`. */
async function walk(model: Model, request: SearchRequest, options: Options, examples: Trace[]): Promise<Checked> {
  const common = { ...options, walks: request.maxRuns, length: request.length };
  if (!request.outputTraces) return simulate(model, { ...common, uniform: true });
  const sampled = await sampleWalks(model, { ...common, mode: "simulate", onWalk: (trace) => examples.push(trace) });
  return sampled.answer;
}
