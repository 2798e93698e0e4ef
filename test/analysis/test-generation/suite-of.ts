import { assert, expect } from "vitest";
import { actionText } from "../../../src/core/trace/index.ts";
import { replayTrace } from "../../../src/semantics/replay/index.ts";
import { pose } from "../../../src/frontend/model/index.ts";
import { exitCodeOf, tests, type TestsOptions } from "../../../src/index.ts";
import { withTuning } from "../../override-tuning.ts";
import { modelOfLines } from "../../soundness/model-of-lines.ts";

const quick = {
  "tests.expansion.seconds": 0.02,
  "tests.walks.minSteps": 300,
  "tests.guided.seconds": 0.05,
  "tests.bounded.length": 3,
  "tests.levels.seconds": 0.05,
};

/** Generates a suite for a spec of the variable x, and replays it. Each step is written as "0 Add(1) 1". */
export async function suiteOf(text: string, options: TestsOptions, config = "", files: Record<string, string> = {}) {
  const model = modelOfLines(["VARIABLE x", "Init == x = 0", text], `INIT Init NEXT Next ${config}`, files);
  const answer = await withTuning(quick, () => tests(model, options));
  assert(answer.kind === "covered", answer.warnings.map(({ message }) => message).join());
  const traces = answer.report.behaviours.map(({ trace }) => trace);
  const { problem } = pose(model);
  for (const trace of traces) expect(problem && replayTrace(problem, trace).kind).toBe("accepted");
  const steps = traces.flatMap(({ states }) =>
    states.flatMap(({ action, values }, i) =>
      action ? `${states[i - 1].values} ${actionText(action)} ${values}` : [],
    ),
  );
  const missing = answer.report.missing.map(({ kind, name }) => `${kind} ${name}`);
  return { steps, missing, cut: answer.report.cut, exitCode: exitCodeOf(answer), answer };
}
