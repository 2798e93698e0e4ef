// The input of all provers. The folders are:
//   candidates      conjectures from the spec, the user and sampled states
//   provers         each searches for an inductive invariant, and ends in `certify.ts`, so no search has to be trusted
//   generalization  the same proof for constant sets of any size
//   liveness        temporal properties, as safety properties of a monitor
//   workbench       checks the user's own invariant
// `portfolio/provers.ts` schedules the provers.
import type { Problem } from "../core/ir/ir.ts";
import type { Profiler } from "../core/profile/index.ts";
import { recheckInModel } from "../certificate/validate/recheck-in-model.ts";
import { type Reporter, silentReporter } from "../eval/verdict/report.ts";
import { type Model, takenNames, writtenExpressions } from "../frontend/model/index.ts";
import type { Budget } from "../runtime/index.ts";
import { announced } from "./certify.ts";
import type { ProofListeners, ProveOptions } from "./prove-options.ts";

/** The resources of a prover. */
export interface ProofRun {
  readonly budget: Budget;
  readonly reporter: Reporter;
  readonly crossCheck: boolean;
  /** Returns the seconds since 1970. */
  readonly now: () => number;
  readonly profiler?: Profiler;
}

/** The options of a command that provers read; `portfolio/options.ts` describes them. */
export interface ProofOptions {
  readonly seed?: number;
  readonly encoding?: string;
  readonly lemmas?: readonly string[];
  readonly strategies?: readonly string[];
  readonly workers?: number;
  readonly profile?: boolean;
  readonly besideOthers?: boolean;
}

export interface ProofTask {
  readonly model: Model;
  /** The problem that the model poses. Certificates are validated against it. */
  readonly problem: Problem;
  readonly options: ProofOptions;
  readonly run: ProofRun;
  readonly listeners?: ProofListeners;
}

/** Returns the task without notes, and with no progress but the reports that an error is reachable. */
export function silenced<T extends ProofTask>(task: T): T {
  const { run } = task;
  const step: Reporter["step"] = (progress) =>
    progress.isErrorReachable === undefined ? undefined : run.reporter.step(progress);
  return { ...task, run: { ...run, reporter: { ...silentReporter, step } } };
}

/** Returns the options of an engine that proves the safety properties of the task. */
export function engineOptions({ model, problem, options, run, listeners = {} }: ProofTask): ProveOptions {
  const { budget, crossCheck, profiler, reporter } = run;
  const validate: ProveOptions["recheck"] = (certificate, limits) =>
    recheckInModel(certificate, problem, model, { ...limits, crossCheck }, reporter);
  return {
    ...listeners,
    budget,
    crossCheck,
    profiler,
    workers: options.workers,
    besideOthers: options.besideOthers,
    view: problem.view,
    seed: options.seed ?? 1,
    solver: "auto",
    encoding: options.encoding ?? "auto",
    names: takenNames(model),
    expressions: writtenExpressions(model),
    recheck: announced(validate, listeners),
  };
}
