import type { Diagnostic } from "../../core/diagnostic/index.ts";
import type { Problem } from "../../core/ir/ir.ts";
import { evidenceOf } from "../../semantics/verdict/evidence.ts";
import { infinityAsLimit } from "../../semantics/verdict/limit-verdict.ts";
import type { GoesOn } from "../../semantics/verdict/report.ts";
import { type Model, type Posed, pose } from "../../frontend/model/index.ts";
import type { Options } from "../task/options.ts";
import type { OutlookEstimator } from "./outlook.ts";
import type { LastEvent, Result, StrategyEvent } from "../task/strategy-events.ts";
import type { Run } from "../task/run.ts";

/** A model with its problem, and the run that checks it. */
export interface Subject {
  readonly model: Model;
  readonly problem: Problem;
  readonly run: Run;
}

/** The input of a strategy. Each strategy gets a `run` with a budget and a reporter of its own. */
export interface Task extends Subject {
  readonly posed: Posed;
  readonly options: Options;
  /** Takes a partial result, which the strategy then tries to improve. */
  readonly emit: (partial: Result) => void;
  /** Set by `runOnOpenChecks`, for the engines that can drop a violated check. */
  readonly goesOn?: GoesOn | undefined;
  /** The explicit search emits a result once it has covered `options.length` steps. */
  readonly reportsBound?: boolean;
}

/** An engine with the reductions that precede it. */
export interface Strategy {
  /** Returns the problem as this strategy can check it. Default: the problem of its portfolio. */
  readonly pose?: (model: Model, options: Options) => Posed;
  readonly run: (task: Task) => Promise<Result>;
  /** Estimates its prospects by its own progress. Default: they stay open. */
  readonly outlook?: OutlookEstimator;
}

/** Returns the problem that a model poses to a strategy. `problem` is that of its portfolio, if it is at hand. */
export const poseFor = (strategy: Strategy, model: Model, options: Options, problem = model.problem): Posed =>
  strategy.pose?.(model, options) ?? pose({ ...model, problem });

/** Returns the result of a strategy that cannot check its model at all. */
export function rejection(diagnostics: readonly Diagnostic[]): Result {
  return { ...evidenceOf([{ kind: "error", diagnostics }]), warnings: diagnostics };
}

/** Returns a strategy for which an infinite set is a limit, and not an error of the spec. */
export const withinLimits = (strategy: Strategy): Strategy => ({
  ...strategy,
  run: async (task) => infinityAsLimit(await strategy.run({ ...task, emit: (one) => task.emit(infinityAsLimit(one)) })),
});

export const isLast = (event: StrategyEvent): event is LastEvent => event.kind === "answer" || event.kind === "failure";
