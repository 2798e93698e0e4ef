// A proof by clauses over the state bits explains nothing, and holds for one size. Lemmas may replace it.
import { isStackOverflow } from "../../base/is-stack-overflow.ts";
import { isDisagreement } from "../../engines/shared/cross-check/disagreement.ts";
import { proofIn } from "../../semantics/verdict/evidence.ts";
import { isCounterexample } from "../../semantics/verdict/verdict.ts";
import type { Pipeline } from "../../proofs/provers/pipeline.ts";
import type { ProofResult } from "../../proofs/task.ts";
import { tuning } from "../../runtime/index.ts";
import { isOutOfMemory } from "../../runtime/is-out-of-memory.ts";
import { bugFact } from "../task/bug-fact.ts";
import type { Request } from "./executors.ts";
import { runProofPortfolio } from "./proof-portfolio.ts";
import type { Subject } from "./strategy.ts";
import { factsIn, withFacts } from "../../semantics/verdict/fact.ts";

/**
 * If the proof has a long certificate, gives the prover of lemmas a bounded turn, and returns its proof if that is
 * shorter. Otherwise it returns the report, also if that prover fails. That prover goes on with the sample and the
 * conjectures of the `pipeline`. Precondition: the caller has announced the verdict.
 */
export async function shorterProof(
  task: Subject,
  report: ProofResult,
  planned: readonly Request[],
  pipeline?: Pipeline,
): Promise<ProofResult> {
  const { run, problem } = task;
  const { characters, seconds } = tuning.prove.shortening;
  const length = lengthOf(report);
  const requests = planned.filter(({ candidates }) => candidates === "derived");
  // a certificate that is the user's own invariant, or holds for any size, is worth its length
  const isKept = report.engine === "lemmas" || report.engine === "induction" || proofIn(report)?.anySize !== undefined;
  // the verdict is still open while there are temporal properties
  const isWanted = (run.advice ?? "full") === "full" && run.budget.spent() === null && problem.liveness.length === 0;
  if (length === null || length <= characters || isKept || !isWanted || requests.length === 0) return report;
  run.reporter.note("Proved. Looking for an invariant that is easier to read.");
  const budget = run.budget.child({ workSeconds: seconds });
  const alone = requests.map((request) => ({ ...request, delay: 0 }));
  let found: ProofResult;
  try {
    found = await runProofPortfolio({ ...task, run: { ...run, budget } }, alone, undefined, pipeline);
  } catch (error) {
    if (isOutOfMemory(error) || isStackOverflow(error)) return report;
    // after a refutation by the cross-check, code that the proof rests on may be wrong
    if (!(error instanceof Error) || isDisagreement(error.message)) throw error;
    return withFacts(report, [bugFact("lemmas", error.message, true)]);
  }
  // a replayed counterexample contradicts the proof, and must not be lost
  if (found.findings.some(isCounterexample)) return found;
  if ((lengthOf(found) ?? Infinity) >= length) return report;
  const details = { ...found.details, untaken: report.details.untaken };
  return { ...found, facts: factsIn(report, found), warnings: report.warnings, details };
}

/** Returns the characters of the certificate; null unless the report is a proof. */
const lengthOf = (report: ProofResult): number | null =>
  proofIn(report) === undefined ? null : (report.details.certificate?.text.length ?? null);
