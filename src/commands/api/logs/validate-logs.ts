import {
  type FollowOptions,
  followInterleaved,
  HybridFollower,
  type LineAnswer,
  type SearchOrder,
  type TimedLine,
  type InterleavingResult,
} from "../../../analysis/trace-validation/index.ts";
import type { Checked, Followed, LogSummary } from "../../answer/index.ts";
import { checksOf } from "../../../core/ir/checks-of.ts";
import { mayDraw } from "../../../core/ir/effects.ts";
import type { Problem } from "../../../core/ir/ir.ts";
import type { FieldRole } from "../../../core/log/index.ts";
import type { Model } from "../../../frontend/model/index.ts";
import type { Run } from "../../task/run.ts";
import { refused } from "../../runner/answer/refused.ts";
import { observeWork, tuning } from "../../../runtime/index.ts";
import { changingRegister, hiddenAction, randomValue, unknownProcess, StepReader } from "./step-reader.ts";
import { LogError, type LogFile } from "./log-file.ts";
import { LogPass } from "./log-pass.ts";
import { limitOf, LogProgress } from "./log-progress.ts";
import type { Options } from "../options.ts";

/** The input of `talus trace`. */
export interface LogTask {
  readonly model: Model;
  readonly problem: Problem;
  readonly files: readonly LogFile[];
  readonly run: Run;
}

export interface Validation {
  readonly answer: Followed | Checked;
  /** The fields that have a special role, such as `action`, and are also the name of a variable. */
  readonly clashes: ReadonlyMap<string, FieldRole>;
}

/** The limits of the cheap attempts: beam searches of some `width`, and a full search of at `most` some states. */
const cheapLimits: Readonly<Record<"withUnloggedSteps" | "withoutUnloggedSteps", readonly FollowOptions[]>> = {
  withUnloggedSteps: [{ width: 300 }],
  withoutUnloggedSteps: [{ most: 5_000 }, { width: 1_000 }],
};

/** Validates the logs under one assignment of roles to their fields. It tries cheap searches first: most logs are
 *  valid, and a subset of the states usually shows it. The full search runs only if these are inconclusive. */
export async function validateLogs(task: LogTask, options: Options): Promise<Validation> {
  const { program, init, next } = task.problem;
  const limits = options.unlogged ? cheapLimits.withUnloggedSteps : cheapLimits.withoutUnloggedSteps;
  const sampling = [init, next].some((e) => e !== null && mayDraw(program, e))
    ? [{ ...limits[0], samplesDraws: true }]
    : [];
  const progress = new LogProgress(task.run);
  for (const limit of [...sampling, ...limits]) {
    const found = await validateOnce(task, { ...options, ...limit }, progress);
    const { answer } = found;
    if (answer.kind === "checked" || answer.result.kind !== "unknown" || limitOf(task.run) !== null) return found;
  }
  return validateOnce(task, options, progress);
}

/** Reads and validates the logs once. `order` applies only if there are several logs to interleave. */
async function validateOnce(
  task: LogTask,
  options: Options & FollowOptions,
  progress: LogProgress,
  order: SearchOrder = { window: tuning.logs.backtrackLines },
): Promise<Validation> {
  const { model, problem, files, run } = task;
  const isMerged = files.length > 1;
  const follower = new HybridFollower(problem, { ...options, sources: model.sources }, run.budget);
  const reader = new StepReader(model, problem.program, options, isMerged);
  const { clashes } = reader.fields;
  const pass = new LogPass(reader, isMerged);
  const logs = files.map((file) => pass.lines(file));
  const pause: Pause = (lines) => progress.pause(lines);
  // a process that is killed within a long line has then reported all lines before it
  const stopReporting = observeWork(() => progress.update());
  try {
    const found = isMerged
      ? await followInterleaved(follower, logs, pause, order)
      : await followOne(follower, logs[0], pause);
    const { answer: last } = found;
    const lines = last === null ? progress.lines : found.lines;
    const missing = last?.kind === "accepted" ? reader.missingField() : null;
    if (missing !== null) throw new LogError(missing);
    if (last !== null && last.kind !== "accepted" && isMerged) {
      // Read the logs to their ends, since an invalid clock further on may be the real cause. That throws `LogError`.
      for (const log of logs) for await (const _ of log) if (await pause(lines)) break;
      // The search has dropped some interleavings, so repeat it without a window.
      const mergesPaths = order.mergesPaths !== false && !follower.mayHaveLostStates;
      if (found.isPartial || follower.mayHaveLostStates)
        return await validateOnce(task, options, progress, { breadthFirst: pass.unordered === 0, mergesPaths });
    }
    const answer: Followed = {
      kind: "followed",
      command: "trace",
      model,
      lines,
      result: last === null ? { kind: "unknown", reason: limitOf(run) ?? "interrupted" } : resultOf(last),
      summary: summaryOf(problem, pass, reader),
      trace: follower.behaviour(last?.kind === "refused" ? last.violating : undefined),
      warnings: [...pass.warnings, ...reader.warnings(follower)],
      stats: run.measured({ lines }),
    };
    return { answer, clashes };
  } catch (error) {
    if (!(error instanceof LogError)) throw error;
    return { answer: refused("trace", model, [...pass.warnings, error.diagnostic], run), clashes };
  } finally {
    stopReporting();
    follower.dispose();
    for (const log of logs) await log.return();
  }
}

/** Receives the number of matched lines, and returns whether to stop. Between checkpoints it makes no promise. */
type Pause = (lines: number) => false | Promise<boolean>;

async function followOne(
  follower: HybridFollower,
  log: AsyncIterable<TimedLine>,
  pause: Pause,
): Promise<InterleavingResult> {
  let lines = 0;
  for await (const { line } of log) {
    const solved = follower.solve(follower.accepts(line));
    const answer = solved instanceof Promise ? await solved : solved;
    if (answer.kind !== "accepted") return { lines, answer, isPartial: false };
    const pausing = pause(++lines);
    if (pausing !== false && (await pausing)) return { lines, answer: null, isPartial: false };
  }
  return { lines, answer: { kind: "accepted" }, isPartial: false };
}

function summaryOf(problem: Problem, { skipped, unordered }: LogPass, reader: StepReader): LogSummary {
  const properties = [...checksOf(problem, "required").filter(({ about }) => about !== "state"), ...problem.liveness];
  return {
    skipped,
    unordered,
    compared: [...reader.fields.compared].sort(),
    ignored: reader.ignored(),
    invariants: [...new Set(checksOf(problem, "required", "state").map(({ name }) => name))],
    uncheckedProperties: [...new Set(properties.map(({ name }) => name))],
  };
}

function resultOf(found: LineAnswer): Followed["result"] {
  switch (found.kind) {
    case "accepted":
      return found;
    case "refused":
      return { kind: "refused", refusal: found.refusal };
    case "too many":
      return { kind: "unknown", reason: `more than ${found.states.toLocaleString("en")} states match the log so far` };
    case "unknown process":
      return { kind: "unknown", reason: unknownProcess(found.name) };
    case "hidden action":
      return { kind: "unknown", reason: hiddenAction(found.name) };
    case "random":
      return { kind: "unknown", reason: randomValue };
    case "register":
      return { kind: "unknown", reason: changingRegister };
    case "error":
      return { kind: "unknown", reason: `${found.subject} cannot be evaluated: ${found.diagnostic.message}` };
  }
}
