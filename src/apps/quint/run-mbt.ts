import { violatedIn } from "../../commands/api/quint-queries.ts";
import { readSpec } from "../../commands/api/read-spec.ts";
import { testsWithoutAssumptions } from "../../commands/api/tests.ts";
import { renderDiagnostics } from "../../core/diagnostic/index.ts";
import { withPortableMeta } from "../../core/trace/portable-itf.ts";
import { diskHost } from "../../frontend/model/disk-host.ts";
import { testItf } from "../../commands/report/test-itf.ts";
import type { MbtRequest } from "./mbt-arguments.ts";

export interface MbtResult {
  /** The text of each ITF file. */
  readonly traces: readonly string[];
  /** Why the command fails; null if it succeeds. */
  readonly failure: string | null;
}

/** Answers `quint run --mbt` with a suite of `gen-tests --cover all`. As in Quint, a violated invariant is a failure,
 *  and a witness that is not reached is not. */
export async function runMbt(request: MbtRequest, signal: AbortSignal): Promise<MbtResult> {
  const { witnesses, maxTraces, maxSteps, seed } = request;
  const { model, options } = await readSpec({ ...request.model, dialect: "quint" }, diskHost(), {
    command: "tests",
    options: { witnesses },
  });
  const limits = { depth: maxSteps, maxTests: maxTraces, totalSteps: maxTraces * maxSteps };
  const answer = await testsWithoutAssumptions(model, { ...options, ...limits, goal: "all", seed, signal });
  if (answer.kind !== "covered")
    return { traces: [], failure: renderDiagnostics(answer.warnings, answer.model.sources, { color: false }) };
  const { behaviours } = answer.report;
  if (signal.aborted) return { traces: [], failure: "error: the run was interrupted" };
  if (behaviours.length === 0) return { traces: [], failure: "error: no step from an initial state was found" };
  const traces = behaviours.map((behaviour) => JSON.stringify(withPortableMeta(testItf(behaviour, model))));
  for (const [i, { trace }] of behaviours.entries()) {
    const [name] = violatedIn(model, trace);
    if (name !== undefined) return { traces, failure: `error: Invariant violated: ${name}, in trace ${i}` };
  }
  return { traces, failure: null };
}
