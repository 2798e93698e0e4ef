// Extends a safety proof to the temporal properties, by the state graph and by the liveness-to-safety reduction.
import type { LivenessCertificate } from "../results.ts";
import { invariant } from "../../base/invariant.ts";
import type { ProofResult } from "../task.ts";
import type { Problem } from "../../core/ir/ir.ts";
import { tuning } from "../../runtime/index.ts";
import type { GraphResult } from "./liveness-by-graph.ts";
import type { LivenessTask } from "./prove-liveness.ts";
import { type Omission, undecidedChecks } from "../../semantics/verdict/omission.ts";
import { type Counterexample, isSuccess, unknownVerdict, type Unknown } from "../../semantics/verdict/verdict.ts";
import { verdictOf } from "../../semantics/verdict/conclude.ts";
import { allStates, cover, idsOf, strongest } from "../../semantics/verdict/coverage.ts";
import { withOmissions } from "../../semantics/verdict/evidence.ts";
import { evaluation } from "../../semantics/verdict/obligation.ts";
import { constraintsOf } from "../../semantics/verdict/restriction.ts";
import { factsIn } from "../../semantics/verdict/fact.ts";

/** A report that includes the temporal properties, and their certificates. */
export interface WithBehaviours {
  readonly report: ProofResult;
  readonly certificates: readonly LivenessCertificate[];
}

type BehavioursTask = Omit<LivenessTask, "seconds" | "modules">;

/**
 * Adds the results for the temporal properties to the report of a model with no safety error. The result is either a
 * violation, or the properties that hold and an `unknown` for the others.
 *
 * The state graph is tried first. If it decides the properties, the search for a certificate or a shortest lasso gets
 * only a small budget. `onPartial` receives the result so far before each property, in case the run ends there.
 */
export async function withBehaviours(
  report: ProofResult,
  task: BehavioursTask,
  onPartial: (resultSoFar: WithBehaviours) => void,
): Promise<WithBehaviours> {
  const { problem, run } = task;
  const { proveLiveness } = await import("./prove-liveness.ts");
  const certificates: LivenessCertificate[] = [];
  const undecided = new Map<string, Unknown>();
  const resultSoFar = (nextProperty: number, graph: GraphResult | null): WithBehaviours => {
    if (graph?.kind === "violated") return violatedBy(graph.verdict, report);
    const rest = problem.liveness.slice(nextProperty).map(({ name, span }) => [name, { ...cutShort, span }] as const);
    const open = new Map<string, Unknown>([...rest, ...undecided]);
    const certified = certificates.filter((c) => !open.has(c.proves));
    return { report: withTemporal(report, problem, certified, open, graph), certificates: certified };
  };
  onPartial(resultSoFar(0, null));
  const graph = await byGraph(task);
  for (const [i, property] of problem.liveness.entries()) {
    const { name, span } = property;
    if (undecided.has(name) || (graph?.kind === "violated" && graph.property !== name)) continue;
    if (i > 0 || graph !== null) onPartial(resultSoFar(i, graph));
    run.reporter.note(
      graph?.kind === "holds"
        ? `${name} holds on the complete state graph. Looking for a certificate.`
        : `Looking for a fair behaviour that violates ${name}.`,
    );
    const modules = certificates.map((c) => c.module);
    const secondsLeft = run.budget.deadline.left();
    const seconds = secondsLeft === null ? null : secondsLeft / (problem.liveness.length - i);
    const budget = graph === null ? run.budget : run.budget.child({ workSeconds: tuning.prove.afterStateGraph });
    const found = await proveLiveness(property, { ...task, run: { ...run, budget }, seconds, modules });
    if (found.kind === "violated") {
      invariant(graph?.kind !== "holds", `the state graph has the lasso that violates ${name}`);
      return violatedBy(found.verdict, report);
    }
    if (found.kind === "proved") certificates.push(...found.certificates);
    else undecided.set(name, { ...found, span });
  }
  invariant(graph?.kind !== "violated" || undecided.size > 0, "a temporal property with a lasso has no proof");
  return resultSoFar(problem.liveness.length, graph);
}

/** Checks the temporal properties on the state graph after a complete search that found no inductive invariant. */
export async function afterCompleteSearch(report: ProofResult, task: BehavioursTask): Promise<ProofResult> {
  const searched = strongest(report.covered, evaluation);
  const isEnumerated = searched?.extent === "all" && searched.basis.kind === "search" && isSuccess(verdictOf(report));
  const graph = isEnumerated && task.problem.liveness.length > 0 ? await byGraph(task) : null;
  if (graph === null) return report;
  if (graph.kind === "violated") return violatedBy(graph.verdict, report).report;
  return {
    ...report,
    covered: [...report.covered, ...graph.covered],
    facts: factsIn(report, graph),
    warnings: [...report.warnings, ...graph.warnings],
  };
}

/** Checks liveness on the state graph. Skipped in `check`, where the explicit search builds the graph, and when the
 *  user names strategies, which asks for a proof by those. */
async function byGraph({ problem, options, run }: BehavioursTask): Promise<GraphResult | null> {
  if (options.besideOthers === true || options.strategies !== undefined) return null;
  const { livenessByGraph } = await import("./liveness-by-graph.ts");
  return livenessByGraph(problem, options.seed ?? 1, run);
}

/** The safety properties stay proved if a temporal property is violated. */
const violatedBy = (lasso: Counterexample, report: ProofResult): WithBehaviours => ({
  report: { ...report, findings: [lasso] },
  certificates: [],
});

/** Adds the coverage of the certified temporal properties. The others hold on `graph`, or are undecided without one. */
function withTemporal(
  report: ProofResult,
  problem: Problem,
  certificates: WithBehaviours["certificates"],
  uncertified: ReadonlyMap<string, Unknown>,
  graph: Extract<GraphResult, { kind: "holds" }> | null,
): ProofResult {
  const certified = idsOf("temporal", problem.liveness)
    .filter(({ name }) => !uncertified.has(name))
    .map((id) => {
      const texts = certificates.filter(({ proves }) => proves === id.name).map(({ text }) => text);
      return cover([id], allStates(problem), {
        kind: "certificate",
        invariant: texts.join("\n"),
        properties: [id.name],
      });
    });
  const covered = [...report.covered, ...certified];
  if (graph === null) return withOmissions({ ...report, covered }, omissionsOf(uncertified));
  const onGraph = graph.covered.map((coverage) => ({ ...coverage, within: constraintsOf(problem) }));
  const warnings = [...report.warnings, ...graph.warnings];
  return { ...report, covered: [...covered, ...onGraph], facts: factsIn(report, graph), warnings };
}

/** The result for a property that the run did not finish. */
const cutShort = unknownVerdict("the run was cut short");

/** Returns one omission for each distinct reason, naming the properties that it affects. */
function omissionsOf(undecided: ReadonlyMap<string, Unknown>): readonly Omission[] {
  const byReason = Map.groupBy(undecided, ([, { reason, detail }]) => `${reason} ${detail}`);
  return [...byReason.values()].map((list) => {
    const [[, { reason, cause, detail, span }]] = list;
    const checks = list.map(([name]) => name);
    const open = `${checks.join(", ")} ${checks.length === 1 ? "was" : "were"} not decided`;
    return undecidedChecks(checks, {
      reason,
      cause,
      detail: reason === "incomplete" ? `${open}: ${detail}` : open,
      span: checks.length === 1 ? span : undefined,
    });
  });
}
