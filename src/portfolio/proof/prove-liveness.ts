import type { Details } from "../../answer/index.ts";
import { ReplayRefused } from "../../eval/verdict/confirm.ts";
import { confirmLasso } from "../../eval/lasso/index.ts";
import { NotCheckable } from "../../eval/temporal/translate.ts";
import { lassoOf } from "../../transforms/liveness-to-safety/lasso-of.ts";
import { NoMonitor } from "../../transforms/liveness-to-safety/monitor.ts";
import { progressLines } from "../../transforms/liveness-to-safety/progress-lines.ts";
import { finiteTypes } from "../../transforms/predicates/finite-types.ts";
import type { ProveOptions as EngineOptions, ProofResult } from "../../engines/prover/prove-options.ts";
import { prove } from "../../engines/prover/prove.ts";
import { proveStated } from "./prove-stated.ts";
import { statedPredicates } from "../../transforms/predicates/stated-predicates.ts";
import { type Reporter, silentReporter } from "../../eval/verdict/report.ts";
import { type Counterexample, isCounterexample, type Verdict } from "../../eval/verdict/verdict.ts";
import { createEvaluator, EvaluationError } from "../../eval/explicit/index.ts";
import { checksOf } from "../../core/ir/checks-of.ts";
import type { NamedExpr, Problem } from "../../core/ir/ir.ts";
import type { Model } from "../../frontend/model/index.ts";
import type { Run } from "../run/options.ts";
import { type WatchedModel, watchedModels } from "./watched-model.ts";
import { type ProofRequest, runProofPortfolio } from "../proof-portfolio.ts";
import { noProof } from "../result.ts";
import type { Strategy } from "../strategy.ts";
import { tuning } from "../../runtime/index.ts";
import { sampleOf } from "../../certificate/cross-check/index.ts";
import type { Options } from "../options.ts";

/** The proof of one property about whole behaviours, or of a part of it. */
type LivenessCertificate = NonNullable<Details["liveness"]>[number];

/** What is known of one property about whole behaviours. */
export type LivenessResult =
  | { readonly kind: "proved"; readonly certificates: readonly LivenessCertificate[] }
  | { readonly kind: "violated"; readonly verdict: Counterexample }
  | ({ readonly kind: "unknown" } & Pick<Extract<Verdict, { kind: "unknown" }>, "reason" | "cause" | "detail">);

const unknown = (detail: string): LivenessResult => ({ kind: "unknown", reason: "incomplete", detail });

/** What is asked, and what the proof of one property may use. */
export interface LivenessTask {
  readonly model: Model;
  readonly problem: Problem;
  readonly options: Options;
  readonly run: Run;
  /** Threads that it may use. */
  readonly workers: number;
  /** Its part of the time; null: no limit. */
  readonly seconds: number | null;
  /** Names of modules that are taken by other proofs. */
  readonly modules: readonly string[];
}

/** Decides a property about whole behaviours: on the spec with a monitor it is an invariant. */
export async function proveLiveness(property: NamedExpr, task: LivenessTask): Promise<LivenessResult> {
  const { model, problem, options, modules } = task;
  // a monitor takes steps that change nothing, which are allowed whatever the constraint says of them
  if (checksOf(problem, "restriction", "step").length > 0) return unknown("there is an ACTION_CONSTRAINT");
  const certificates: LivenessCertificate[] = [];
  try {
    for (const watched of await watchedModels(model, problem, property)) {
      const others = [...modules, ...certificates.map((c) => c.module)];
      const { verdict, details } = await proveWatched(watched, property, { ...task, modules: others });
      const { certificate } = details;
      if (verdict.kind === "violated") return violation(watched, problem, property, verdict, options.seed ?? 1);
      if (verdict.kind === "unknown") return { kind: "unknown", reason: verdict.reason, detail: verdict.detail };
      if (verdict.kind !== "proved" || certificate === undefined)
        return unknown("the property or a fairness condition cannot be evaluated in some state");
      certificates.push({ ...certificate, config: watched.configOf(certificate), proves: property.name });
    }
    return { kind: "proved", certificates };
  } catch (error) {
    if (error instanceof NoMonitor) return unknown(error.message);
    if (error instanceof NotCheckable)
      return { kind: "unknown", reason: "incomplete", cause: "formula", detail: `${error.message} cannot be checked` };
    if (error instanceof EvaluationError) return unknown(error.diagnostic.message);
    throw error;
  }
}

/** Looks for a proof with state bits. Where that takes long, one is tried that says how far each step gets. */
function proveWatched(watched: WatchedModel, property: NamedExpr, task: LivenessTask): Promise<ProofResult> {
  const { problem, lines, names } = watched;
  const provers = {
    ic3: (own: LivenessTask) => prove(problem, optionsOf(watched, property, own, lines, names), own.run.reporter),
    houdini: (own: LivenessTask) => proveByProgress(watched, property, own),
  };
  const requests = (["ic3", "houdini"] as const).map((name): ProofRequest => {
    const run: Strategy["run"] = async (own) => (await provers[name]({ ...task, run: own.run })) ?? noProof;
    return { strategy: { name, ...tuning.strategies[name], run }, options: {} };
  });
  const budget = task.run.budget.child({ timeoutSeconds: task.seconds });
  const { reporter: outer } = task.run;
  // an error of an inexact monitor need not be one of the spec
  const reporter: Reporter = watched.monitor.isExact
    ? outer
    : { ...outer, step: ({ isErrorReachable: _, ...progress }) => outer.step(progress) };
  return runProofPortfolio({ model: task.model, problem, run: { ...task.run, budget, reporter } }, { requests });
}

/** Null: the spec has no action property that helps, or it does not say what finite sets its variables are in. Without
 *  that, a behaviour need not come back to any of its states. */
export async function proveByProgress(
  watched: WatchedModel,
  property: NamedExpr,
  task: LivenessTask,
): Promise<ProofResult | null> {
  const { lowered, sources } = task.model;
  const types = lowered === null ? null : finiteTypes(lowered, task.problem, createEvaluator(lowered.program));
  if (lowered === null || types === null) return null;
  const scope = { lowered, sources, variables: [...types.keys()], taken: new Set(watched.names) };
  const progress = progressLines(watched.monitor, task.problem, types, scope, watched.names);
  const more = progress === null ? null : watched.withLines(progress.lines);
  if (progress === null || more === null) return null;
  // the proof rests on the finiteness of the sets as they were parsed
  if (finiteTypes(more.lowered, more.problem, createEvaluator(more.lowered.program)) === null) return null;
  const names = [...watched.names, ...more.lowered.names];
  const options = optionsOf(watched, property, task, [...watched.lines, ...progress.lines], names);
  const stated = statedPredicates(more.lowered, more.problem);
  const { report, lemmas } = await proveStated(more.problem, stated, options, silentReporter);
  return lemmas.some(({ name }) => name === progress.types) ? report : null;
}

/** What a proof of a monitor is told; `lines`: what stands in its module before the invariant. */
function optionsOf(
  { monitor, problem, configOf, request }: WatchedModel,
  property: NamedExpr,
  { model: { name, host }, options, run, workers, modules }: LivenessTask,
  lines: readonly string[],
  names: readonly string[],
): EngineOptions {
  return {
    crossCheck: run.crossCheck,
    budget: run.budget,
    workers,
    view: null,
    seed: options.seed ?? 1,
    solver: "auto",
    encoding: options.encoding ?? "auto",
    names: [...names, ...modules],
    expressions: { definitions: lines, nameOf: (text) => text },
    about: {
      module: `${name}_${/^\w+$/.test(property.name) ? property.name : "Property"}_proof`,
      head: headOf(name, property.name, monitor),
    },
    recheck: async (certificate, limits) => {
      const { recheckCertificate } = await import("../../certificate/validate/recheck-certificate.ts"); // with the parser
      const text = { certificate, config: configOf(certificate), problem, request };
      const sample = run.crossCheck ? sampleOf(problem) : undefined;
      return recheckCertificate(text, host, { ...limits, sample, workers }, run.reporter);
    },
  };
}

function headOf(spec: string, property: string, monitor: WatchedModel["monitor"]): readonly string[] {
  const { marked, mark, goal } = monitor.names;
  return [
    `(* Found by Talus: a proof of ${property}.`,
    `   A behaviour of ${spec} that violates it would contain a fair cycle.`,
    "   This module is the liveness-to-safety reduction that detects one: it saves",
    `   a state in ${mark}, once ${marked} is true, and tracks the steps since then.`,
    `   The invariant holds in all initial states, every step preserves it, and it`,
    `   implies ${goal}. There are finitely many states, so the property holds.`,
    "*)",
  ];
}

/** The verdict for a trace of the spec with its monitor, judged by definition. */
function violation(
  { monitor }: WatchedModel,
  problem: Problem,
  property: NamedExpr,
  { trace }: Counterexample,
  seed: number,
): LivenessResult {
  try {
    const lasso = lassoOf(trace, monitor.names, problem, createEvaluator(problem.program, { seed }));
    const verdict = confirmLasso(problem, property, lasso, seed);
    return isCounterexample(verdict)
      ? { kind: "violated", verdict }
      : unknown("its counterexample could not be confirmed");
  } catch (error) {
    if (!(error instanceof ReplayRefused) || monitor.isExact) throw error;
    return unknown("its form is not supported");
  }
}
