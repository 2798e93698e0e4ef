import { checkpoint } from "../runtime/index.ts";
import type { Checked, Followed } from "../answer/index.ts";
import { unknownProcess } from "./unknown-process.ts";
import { noSpan } from "../base/span.ts";
import type { Diagnostic } from "../core/diagnostic/index.ts";
import { Follower, type FollowOptions, followTogether, type LineAnswer } from "../analysis/trace-validation/index.ts";
import type { Problem } from "../core/ir/ir.ts";
import type { LogLine } from "../core/log/index.ts";
import { type Model, pose } from "../frontend/model/index.ts";
import { runDiagnostic } from "../portfolio/run/catalogue.ts";
import { isFinding, linesOf } from "./log-lines.ts";
import { begin, type Run, type RunOptions } from "../portfolio/run/options.ts";
import { refused } from "../portfolio/run/refused.ts";

export interface TraceOptions extends RunOptions {
  /** Paths of the logs: JSON lines, or a trace in the Informal Trace Format. */
  readonly logs: readonly string[];
  /** Steps that the log may leave out before each line. Default 0. */
  readonly unlogged?: number;
}

/** Lines between two looks at the signal. */
const between = 20;

/** Whether the spec allows what an implementation has logged; for the first line that it does not allow, why. */
export async function trace(model: Model, options: TraceOptions): Promise<Followed | Checked> {
  const run = begin(options);
  const { problem, diagnostics } = pose(model);
  if (problem === null) return refused("trace", model, diagnostics, run);
  if (problem.init === null || problem.next === null)
    return refused("trace", model, [...diagnostics, runDiagnostic("E706", {}, noSpan)], run);
  const { unlogged = 0, logs } = options;
  const question = { problem, logs, run, diagnostics, model };
  // most logs fit, and where they say little, some of the states are enough to show it
  const attempts: readonly FollowOptions[] = unlogged > 0 ? [{ width: 300 }] : [{ most: 5_000 }, { width: 1_000 }];
  for (const attempt of attempts) {
    const found = await followed(question, { unlogged, ...attempt });
    if (found.kind === "checked" || found.result.kind !== "unknown" || limitOf(run) !== null) return found;
  }
  return followed(question, { unlogged });
}

interface Question {
  readonly problem: Problem;
  readonly logs: readonly string[];
  readonly run: Run;
  readonly diagnostics: readonly Diagnostic[];
  readonly model: Model;
}

async function followed(
  { problem, logs, run, diagnostics, model }: Question,
  options: FollowOptions,
): Promise<Followed | Checked> {
  const isOne = logs.length === 1;
  const kept = isOne ? {} : { kept: Infinity };
  const follower = new Follower(problem, { ...options, ...kept, sources: model.sources });
  let lines = 0;
  const answer = (result: Followed["result"]): Followed => ({
    kind: "followed",
    command: "trace",
    model,
    lines,
    result,
    trace: follower.behaviour(),
    warnings: diagnostics,
    stats: run.measured({ lines }),
  });
  let count = 0;
  const isOver = async (done: number): Promise<boolean> => {
    if (++count % between > 0 && !run.expired()) return false;
    await checkpoint(run.signal);
    run.reporter.step({ depth: done, done: true, unit: "line", seconds: run.measured({}).wallSeconds, terms: 0 });
    return limitOf(run) !== null;
  };
  if (!isOne) {
    const read = logs.map((path) => [...linesOf(model, problem, path)]);
    const findings = read.flat().filter(isFinding);
    if (findings.length > 0) return refused("trace", model, [...diagnostics, ...findings], run);
    const all = read.map((log) => log.filter((line): line is LogLine => !isFinding(line)));
    const found = await followTogether(follower, all, isOver);
    lines = found.lines;
    return answer(
      found.answer === null ? { kind: "unknown", reason: limitOf(run) ?? "interrupted" } : resultOf(found.answer),
    );
  }
  for (const line of linesOf(model, problem, logs[0])) {
    if (isFinding(line)) return refused("trace", model, [...diagnostics, line], run);
    const found = follower.accepts(line);
    if (found.kind !== "accepted") return answer(resultOf(found));
    lines++;
    if (await isOver(lines)) return answer({ kind: "unknown", reason: limitOf(run) ?? "interrupted" });
  }
  return answer({ kind: "accepted" });
}

function resultOf(found: LineAnswer): Followed["result"] {
  switch (found.kind) {
    case "accepted":
    case "refused":
      return found;
    case "too many":
      return { kind: "unknown", reason: `more than ${found.states.toLocaleString("en")} states fit the log so far` };
    case "unknown process":
      return { kind: "unknown", reason: unknownProcess(found.name) };
    case "error":
      return { kind: "unknown", reason: `a step cannot be evaluated: ${found.diagnostic.message}` };
  }
}

function limitOf(run: Run): string | null {
  if (run.signal.aborted) return "interrupted";
  return run.expired() ? "the time limit was reached" : null;
}
