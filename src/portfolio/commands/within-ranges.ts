import { tuning } from "../../runtime/index.ts";
import { checkBounded } from "../../engines/bmc/check-bounded.ts";
import type { CheckOptions, Reporter } from "../../eval/verdict/report.ts";
import { allVerdicts } from "../../eval/verdict/result.ts";
import type { Problem } from "../../core/ir/ir.ts";
import type { Posed } from "../../frontend/model/index.ts";

/** The problem with only those integers to choose from for `Gen` that the spec writes there, so that the propositional core
 *  can answer (Ethereum's 3SF: a minute, and no answer in ten with all integers). Z3, which knows all integers, is asked
 *  whether Init allows others: if it does, the problem stays as it is. `isAll`: no other integers are possible; false
 *  where that is not known. */
export async function withinRanges(
  problem: Problem,
  { near }: Posed,
  options: CheckOptions,
  reporter: Reporter,
): Promise<{ readonly problem: Problem; readonly isAll: boolean }> {
  if (near === null) return { problem, isAll: true };
  const result = await checkBounded(
    { ...problem, checks: near.ranges, liveness: [], checkDeadlock: false },
    {
      length: 0,
      maxErrors: 1,
      view: null,
      seed: options.seed,
      solver: "auto",
      encoding: "auto",
      crossCheck: options.crossCheck,
      budget: options.budget.child({ timeShare: 1 / 4, workSeconds: tuning.budgets.withinRanges }),
    },
    { ...reporter, step: (progress) => reporter.step({ ...progress, done: false }) },
  );
  if (allVerdicts(result).some(({ kind }) => kind !== "holds" && kind !== "unknown")) return { problem, isAll: true };
  return {
    problem: { ...near.problem, liveness: problem.liveness },
    isAll: allVerdicts(result).every(({ kind }) => kind === "holds"),
  };
}
