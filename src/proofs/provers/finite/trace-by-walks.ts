import { silentReporter } from "../../../semantics/verdict/report.ts";
import { isCounterexample } from "../../../semantics/verdict/verdict.ts";
import { tuning } from "../../../runtime/index.ts";
import type { ProofResult, ProofTask } from "../../task.ts";

/** Guided search for an error that is known to be reachable. The bounded search must refute every shorter trace first,
 *  which can take far longer than finding one. */
export async function traceByWalks({ problem, options: { seed = 1 }, run }: ProofTask): Promise<ProofResult | null> {
  const { simulate } = await import("../../../engines/simulation/simulate.ts");
  const limits = { length: tuning.simulate.length, seed, budget: run.budget, now: run.now };
  const report = await simulate({ ...problem, liveness: [] }, limits, silentReporter);
  if (!report.findings.some(isCounterexample)) return null;
  run.reporter.note("Guided search found a trace first. It may not be a shortest one.");
  return report;
}
