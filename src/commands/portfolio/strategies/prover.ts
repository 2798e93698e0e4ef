import { obligationsIn } from "../../../semantics/verdict/coverage.ts";
import { unanswered } from "../../../semantics/verdict/evidence.ts";
import { infinityAsLimit } from "../../../semantics/verdict/limit-verdict.ts";
import type { StepProgress } from "../../../semantics/verdict/report.ts";
import type { Templates } from "../../../proofs/inference/houdini/invariant-search.ts";
import { hasWideIntegers } from "../../../proofs/has-wide-integers.ts";
import { Pipeline } from "../../../proofs/provers/pipeline.ts";
import type { ProofListeners, ProofResult, ProofTask } from "../../../proofs/task.ts";
import { outlookOfProver } from "../outlook.ts";
import type { Strategy, Task } from "../strategy.ts";

export type ProverTask = Omit<Task, "posed" | "emit"> & Pick<ProofTask, "listeners" | "bench"> & { pipeline: Pipeline };

/** Returns null if it does not apply, or finds no proof. */
export type Prover = (task: ProverTask) => Promise<ProofResult | null>;

/** The reason of a prover that gives no better one. */
export const foundNoProof = "this strategy found no proof";

const noProof = unanswered("incomplete", foundNoProof);

/** Returns the strategy that runs a prover. Its partial results are complete searches, proofs of some checks, and
 *  for `prove` also lemmas. `check` hears when Houdini has refuted candidates, so that it waits longer. */
export function strategyOf(prover: Prover, pipeline = new Pipeline()): Strategy {
  const { bench } = pipeline;
  const run: Strategy["run"] = async ({ model, problem, options, run, emit }) => {
    const report = (news: Partial<StepProgress>) => run.reporter.step({ depth: 0, seconds: 0, terms: 0, ...news });
    let failure = noProof;
    const listeners: ProofListeners = {
      ...(options.besideOthers === true && { onRefuted: () => report({ hasRefutedCandidates: true }) }),
      onSeen: emit,
      onCertifying: (isCertifying) => report({ isCertifying }),
      onReporting: (isReporting) => report({ isReporting }),
      onObstacle: (reason) => (failure = unanswered("incomplete", reason)),
      isProved: (name) => bench.proved.has(name),
      onInductive: (lemmas) => bench.addLemmas(lemmas),
      onLearned: ({ learned, covered }) => {
        for (const { kind, name } of obligationsIn(covered)) if (kind !== "assumption") bench.proved.add(name);
        emit({ ...noProof, covered, details: learned === undefined ? {} : { learned } });
      },
    };
    const result = await prover({ model, problem, options, run, listeners, pipeline, bench });
    // an invariant over Nat ends most provers in the initial state, but must not end the others
    if (result !== null && result.depth <= 0) return infinityAsLimit(result);
    const limit = run.budget.spent();
    return result ?? (limit === null ? failure : unanswered(limit, "the proof was not finished"));
  };
  return { run, outlook: outlookOfProver };
}

/** Unless the user chose it, such a prover runs only if integers are wide, so that finite models do not load Z3. */
export async function overIntegers(task: ProverTask, stages: readonly Templates[]): Promise<ProofResult | null> {
  const { problem, options } = task;
  if (problem.program.variables.length === 0 || (options.isChosen !== true && !hasWideIntegers(problem))) return null;
  return (await import("../../../proofs/provers/mining.ts")).proveOverIntegers(task, stages);
}
