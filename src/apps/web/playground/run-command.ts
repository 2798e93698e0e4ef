import { type Checked, leadSentence } from "../../../commands/answer/index.ts";
import { asInterrupted } from "../../../commands/api/as-interrupted.ts";
import { check } from "../../../commands/api/check.ts";
import { explain } from "../../../commands/api/explain.ts";
import { explore } from "../../../commands/api/explore.ts";
import type { Options } from "../../../commands/api/options.ts";
import { prove } from "../../../commands/api/prove.ts";
import { whatIf } from "../../../commands/api/what-if.ts";
import { pageOfTrace } from "../../../commands/report/index.ts";
import { type Model, pose } from "../../../frontend/model/index.ts";
import { stopwatch } from "../../../runtime/clock.ts";
import { textForPage } from "./page-wording.ts";
import type { Command, ReportRun, RunResult } from "./queries.ts";
import { resultOf } from "./result-of.ts";

interface Controls {
  /** The bound of `check` and `explain`. */
  readonly length: number | undefined;
  readonly signal: AbortSignal;
  readonly report: ReportRun;
}

/** Runs a command of the playground. */
export async function runCommand(command: Command, model: Model, controls: Controls): Promise<RunResult> {
  if (command === "step") return beginSimulation(model);
  const { length, signal, report } = controls;
  const isBounded = length !== undefined && (command === "check" || command === "explain");
  // an error beyond the length is shown like any other
  const bound = isBounded ? { length, beyondLength: true } : {};
  const answer = await { check, explore, prove, explain }[command](model, { ...bound, signal, ...listeners(report) });
  if (answer.kind !== "checked") throw new Error("only a saved trace is answered by a replay");
  return resultOf(signal.aborted ? interrupted(answer) : answer, bound.length);
}

function interrupted(answer: Checked): Checked {
  const result = asInterrupted(answer);
  return result.kind === "checked" ? result : answer;
}

/** The minimum interval between two reports of counts. */
const reportSeconds = 0.1;

function listeners(report: ReportRun): Pick<Options, "onProgress" | "onNote" | "onDraft"> {
  const counts: { depth?: number; states?: number } = {};
  let sinceReport = (): number => Infinity;
  return {
    onProgress: ({ done, depth, unit = "step", states, phase }) => {
      if (done === true && unit === "step") counts.depth = Math.max(counts.depth ?? 0, depth);
      // walks, which have a phase, count a state at each visit
      if (states !== undefined && phase === undefined) counts.states = Math.max(counts.states ?? 0, states.distinct);
      if (sinceReport() < reportSeconds) return;
      sinceReport = stopwatch();
      report(counts);
    },
    onNote: (text) => report({ note: textForPage(text) }),
    onDraft: (draft) => report({ partial: textForPage(leadSentence(interrupted(draft))) }),
  };
}

/** Returns a trace of the first initial state, which the user then extends step by step. */
function beginSimulation(model: Model): RunResult {
  const simulator = whatIf(model);
  const [state] = simulator?.next(null) ?? [];
  if (simulator === null || state === undefined) {
    const errors = pose(model, { generators: true }).diagnostics.filter(({ severity }) => severity === "error");
    const reason = errors[0]?.message ?? "the model has no initial state";
    return { headline: `Cannot start: ${reason}`, tone: "fails", scope: [], text: "", page: null };
  }
  const variables = simulator.problem.program.variables.map(({ name }) => name);
  const page = pageOfTrace(model, { variables, states: [state] }, "Interactive simulation");
  return { headline: page.finding, tone: "open", scope: [], text: "", page };
}
