// Proves one temporal property by the liveness-to-safety reduction. A monitor is added to the spec, with an invariant
// that is violated exactly when a fair cycle violates the property. IC3 or Houdini then proves that invariant. An
// inexact monitor may also report cycles that do not violate the property.
import type { LivenessCertificate } from "../results.ts";
import { ReplayRefused } from "../../semantics/verdict/confirm.ts";
import { confirmLasso } from "../../semantics/lasso/index.ts";
import { NotCheckable } from "../../semantics/temporal/quantifier-scopes.ts";
import { lassoOf } from "./monitor/lasso-of.ts";
import { type Monitor, monitorsOf, NoMonitor } from "./monitor/monitor.ts";
import { withProgress } from "./monitor/with-progress.ts";
import { finiteTypes } from "../inference/sources/stated/finite-types.ts";
import type { ProveOptions as EngineOptions, ProofResult, ProofRun, ProofTask } from "../task.ts";
import { prove } from "../provers/ic3/prove.ts";
import { runHoudiniOn } from "../provers/houdini.ts";
import { statedPredicates } from "../inference/sources/stated/stated-predicates.ts";
import type { Reporter } from "../../semantics/verdict/report.ts";
import {
  type Counterexample,
  isCounterexample,
  unknownVerdict,
  type Unknown,
} from "../../semantics/verdict/verdict.ts";
import { createEvaluator, EvaluationError } from "../../semantics/evaluator/index.ts";
import type { NamedExpr, Problem } from "../../core/ir/ir.ts";
import { takenNames } from "../../frontend/model/index.ts";
import { type MonitorModule, monitorModule } from "./monitor-module.ts";
import { sampleOf } from "../../engines/shared/cross-check/index.ts";
import { announced } from "../certify.ts";
import { verdictOf } from "../../semantics/verdict/conclude.ts";

/** The result for one temporal property. */
export type LivenessResult =
  | { readonly kind: "proved"; readonly certificates: readonly LivenessCertificate[] }
  | { readonly kind: "violated"; readonly verdict: Counterexample }
  | Unknown;

/** The problem and the resources for the proof of one temporal property. */
export interface LivenessTask extends ProofTask {
  /** Runs the two searches for a monitor's invariant side by side, and returns the first verdict. */
  readonly runSearches: (
    problem: Problem,
    limits: Pick<ProofRun, "budget" | "reporter">,
    searches: Readonly<Record<"ic3" | "houdini", (part: ProofTask) => Promise<ProofResult | null>>>,
  ) => Promise<ProofResult>;
  /** The proof's share of the time limit; null if there is no limit. */
  readonly seconds: number | null;
  /** Names of modules that are taken by other proofs. */
  readonly modules: readonly string[];
}

/** Decides a temporal property. It may need several monitors, and holds if the invariants of all are proved. */
export async function proveLiveness(property: NamedExpr, task: LivenessTask): Promise<LivenessResult> {
  const { model, problem, options, modules } = task;
  const certificates: LivenessCertificate[] = [];
  try {
    for (const monitor of monitorsOf(problem, property, takenNames(model), createEvaluator(problem.program))) {
      const takenModules = [...modules, ...certificates.map((c) => c.module)];
      const report = await proveMonitor(monitor, property, { ...task, modules: takenModules });
      const verdict = verdictOf(report);
      const { certificate } = report.details;
      if (verdict.kind === "violated")
        return confirmedViolation(monitor, problem, property, verdict, options.seed ?? 1);
      if (verdict.kind === "unknown") return unknownVerdict(verdict.detail, -1, verdict.reason);
      if (verdict.kind !== "proved" || certificate === undefined)
        return unknownVerdict("the property or a fairness condition cannot be evaluated in some state");
      certificates.push({ ...certificate, proves: property.name });
    }
    return { kind: "proved", certificates };
  } catch (error) {
    if (error instanceof NoMonitor) return unknownVerdict(error.message);
    if (error instanceof NotCheckable)
      return { ...unknownVerdict(`${error.message} cannot be checked`), cause: "formula" };
    if (error instanceof EvaluationError) return unknownVerdict(error.diagnostic.message);
    throw error;
  }
}

/** Runs IC3 on the monitored problem. If that takes long, `proveByProgress` is tried too. */
function proveMonitor(monitor: Monitor, property: NamedExpr, task: LivenessTask): Promise<ProofResult> {
  const { problem } = monitor;
  const module = monitorModule(task.model, task.problem, problem);
  const within = ({ run, listeners }: ProofTask): LivenessTask => ({
    ...task,
    run,
    listeners: { onCertifying: listeners?.onCertifying },
  });
  const ic3 = async (part: ProofTask): Promise<ProofResult> => {
    const options = optionsOf(monitor, module, property, within(part));
    return withCertificateConfig(await prove(problem, options, part.run.reporter), module);
  };
  const houdini = (part: ProofTask): Promise<ProofResult | null> => proveByProgress(monitor, property, within(part));
  const budget = task.run.budget.child({ timeoutSeconds: task.seconds });
  const { reporter: outer } = task.run;
  // an error of an inexact monitor need not be one of the spec
  const reporter: Reporter = monitor.isExact ? outer : { ...outer, veto: () => {} };
  return task.runSearches(problem, { budget, reporter }, { ic3, houdini });
}

/** Proves the monitor's invariant with Houdini, adding candidates from the spec's action properties. Returns null if
 *  no action property helps, or if the spec gives no finite types for its variables: without them, a behaviour need not
 *  revisit any state. */
export async function proveByProgress(
  monitor: Monitor,
  property: NamedExpr,
  task: LivenessTask,
): Promise<ProofResult | null> {
  const { model, problem: spec } = task;
  const types = model.lowered && finiteTypes(model.lowered, spec, createEvaluator(spec.program));
  const problem = types && withProgress(monitor, spec, types, takenNames(model));
  if (model.lowered === null || problem === null) return null;
  const module = monitorModule(model, spec, problem);
  const stated = statedPredicates({ ...model.lowered, program: problem.program }, problem);
  const { report } = await runHoudiniOn(problem, stated, optionsOf(monitor, module, property, task));
  return report && withCertificateConfig(report, module);
}

function withCertificateConfig(report: ProofResult, { textOf }: MonitorModule): ProofResult {
  const { certificate } = report.details;
  if (certificate === undefined) return report;
  return {
    ...report,
    details: { ...report.details, certificate: { ...certificate, config: textOf(certificate).config } },
  };
}

/** Returns the options of a proof engine whose certificates start with the monitor's declarations. */
function optionsOf(
  monitor: Monitor,
  { lines, names, textOf }: MonitorModule,
  property: NamedExpr,
  { model: { name, host }, options, run, listeners = {}, modules }: LivenessTask,
): EngineOptions {
  const validate: EngineOptions["recheck"] = async (certificate, limits) => {
    const { recheckCertificate } = await import("../certificate/validate/recheck-certificate.ts"); // with the parser
    const text = textOf(certificate);
    const sample = run.crossCheck ? sampleOf(text.problem) : undefined;
    return recheckCertificate(text, host, { ...limits, sample }, run.reporter);
  };
  return {
    ...listeners,
    crossCheck: run.crossCheck,
    budget: run.budget,
    view: null,
    seed: options.seed ?? 1,
    solver: "auto",
    encoding: options.encoding ?? "auto",
    names: [...names, ...modules],
    expressions: { definitions: lines, nameOf: (text) => text },
    about: {
      module: `${name}_${/^\w+$/.test(property.name) ? property.name : "Property"}_proof`,
      head: headerComment(name, property.name, monitor),
    },
    recheck: announced(validate, listeners),
  };
}

/** Returns the comment at the top of the certificate, which explains the reduction to its reader. */
function headerComment(spec: string, property: string, { problem, parts }: Monitor): readonly string[] {
  const [marked, mark] = [parts.marked, parts.mark].map(({ variable }) => problem.program.variables[variable].name);
  const goal = problem.checks[0].name;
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

/** Turns a counterexample of the monitored spec into a lasso, and confirms it against the property's definition. */
function confirmedViolation(
  monitor: Monitor,
  problem: Problem,
  property: NamedExpr,
  { trace }: Counterexample,
  seed: number,
): LivenessResult {
  try {
    const lasso = lassoOf(trace, monitor, problem, createEvaluator(problem.program, { seed }));
    const verdict = confirmLasso(problem, property, lasso, seed);
    return isCounterexample(verdict)
      ? { kind: "violated", verdict }
      : unknownVerdict("its counterexample could not be confirmed");
  } catch (error) {
    if (!(error instanceof ReplayRefused) || monitor.isExact) throw error;
    return unknownVerdict("its form is not supported");
  }
}
