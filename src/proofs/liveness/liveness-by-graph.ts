import type { Problem } from "../../core/ir/ir.ts";
import { checkLiveness } from "../../engines/bfs/explore.ts";
import { minimizeVerdict } from "../../engines/simulation/minimize-verdict.ts";
import { EvaluationError } from "../../semantics/evaluator/index.ts";
import { tuning } from "../../runtime/index.ts";
import type { Evidence } from "../../semantics/verdict/evidence.ts";
import { aspectOf } from "../../engines/shared/states/aspect.ts";
import { asksForQueue } from "../../engines/shared/states/facts.ts";
import { hiddenInput } from "../../engines/shared/states/hidden-input.ts";
import type { ProofRun } from "../task.ts";
import { type Counterexample, isCounterexample } from "../../semantics/verdict/verdict.ts";
import { narrowed } from "../../semantics/verdict/coverage.ts";

/** "holds": all temporal properties hold on the complete graph. "violated": a replayed lasso violates `property`. */
export type GraphResult =
  | ({ readonly kind: "holds" } & Pick<Evidence, "covered" | "facts" | "warnings">)
  | { readonly kind: "violated"; readonly property: string; readonly verdict: Counterexample };

/**
 * Checks the temporal properties on the state graph, without VIEW and SYMMETRY: first by enumeration, and then on a
 * decision diagram. Returns null if the spec reads more than its state, if a formula cannot be checked, or if each needs
 * more than a small work budget or half of the remaining time.
 */
export async function livenessByGraph(problem: Problem, seed: number, run: ProofRun): Promise<GraphResult | null> {
  if (hiddenInput(problem) !== null || asksForQueue(problem)) return null;
  try {
    const enumerated = await byEnumeration(problem, seed, run);
    const isTooLarge = enumerated.findings.some((one) => one.kind === "unknown" && one.reason !== "incomplete");
    const { findings, omissions, covered, facts, warnings } = isTooLarge
      ? await byDiagram(problem, seed, run)
      : enumerated;
    const verdict = findings.at(0);
    if (verdict === undefined && omissions.length === 0)
      return { kind: "holds", covered: narrowed(covered, ({ kind }) => kind === "temporal"), facts, warnings };
    if (verdict?.kind !== "violated") return null;
    const shorter = await minimizeVerdict(problem, verdict, run.budget.child(), { mode: "bfs", seed });
    return { kind: "violated", property: verdict.property, verdict: isCounterexample(shorter) ? shorter : verdict };
  } catch (error) {
    if (error instanceof EvaluationError) return null;
    throw error;
  }
}

async function byEnumeration(problem: Problem, seed: number, run: ProofRun): Promise<Evidence> {
  const { seconds, bytes } = tuning.prove.stateGraph;
  const budget = run.budget.child({ timeShare: 1 / 2, workSeconds: seconds, memoryBytes: bytes });
  return checkLiveness(problem, { budget, depth: null, workers: 1, compile: "never", seed, now: run.now });
}

async function byDiagram(problem: Problem, seed: number, run: ProofRun): Promise<Evidence> {
  const { searchDiagrams } = await import("../../engines/diagrams/search-diagrams.ts");
  const { diagrams: workSeconds, stateGraph } = tuning.prove;
  const budget = run.budget.child({ timeShare: 1 / 2, workSeconds, memoryBytes: stateGraph.bytes });
  const found = await searchDiagrams(aspectOf(problem, "behaviours"), { budget, seed, givesUp: true }, run.reporter);
  // `prove` reports neither actions that are never taken nor tautologies
  return { ...found, warnings: found.warnings.filter(({ code }) => code !== "W603" && code !== "W605") };
}
