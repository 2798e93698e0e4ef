import { unanswered } from "../../../semantics/verdict/evidence.ts";
import type { StepProgress } from "../../../semantics/verdict/report.ts";
import type { Templates } from "../../../proofs/candidates/invariant-search.ts";
import { hasWideIntegers } from "../../../proofs/has-wide-integers.ts";
import { Pipeline } from "../../../proofs/provers/pipeline.ts";
import type { ProofListeners, ProofResult } from "../../../proofs/task.ts";
import { outlookOfProver } from "../outlook.ts";
import type { Strategy, Task } from "../strategy.ts";

export type ProverTask = Omit<Task, "posed" | "emit"> & { listeners?: ProofListeners; pipeline: Pipeline };

/** Returns null if it does not apply, or finds no proof. */
export type Prover = (task: ProverTask) => Promise<ProofResult | null>;

const noProof = unanswered("incomplete", "this strategy found no proof");

/** Returns the strategy that runs a prover. Its partial results are complete searches, and for `prove` also lemmas.
 *  `check` hears instead when Houdini has refuted candidates, so that it waits longer. */
export function strategyOf(prover: Prover, pipeline = new Pipeline()): Strategy {
  const run: Strategy["run"] = async ({ model, problem, options, run, emit }) => {
    const report = (news: Partial<StepProgress>) => run.reporter.step({ depth: 0, seconds: 0, terms: 0, ...news });
    const progress: ProofListeners =
      options.besideOthers === true
        ? { onRefuted: () => report({ hasRefutedCandidates: true }) }
        : { onLearned: (learned) => emit({ ...noProof, details: { learned } }) };
    const listeners = { ...progress, onSeen: emit, onCertifying: (isCertifying: boolean) => report({ isCertifying }) };
    return (await prover({ model, problem, options, run, listeners, pipeline })) ?? noProof;
  };
  return { run, outlook: outlookOfProver };
}

/** Unless the user chose it, such a prover runs only if integers are wide, so that finite models do not load Z3. */
export async function overIntegers(task: ProverTask, stages: readonly Templates[]): Promise<ProofResult | null> {
  const { problem, options } = task;
  if (problem.program.variables.length === 0 || (options.isChosen !== true && !hasWideIntegers(problem))) return null;
  return (await import("../../../proofs/provers/mining.ts")).proveOverIntegers(task, stages);
}
