import { tuning } from "../../runtime/index.ts";
import { checkBounded } from "../../engines/bmc/check-bounded.ts";
import type { CheckOptions, Reporter } from "../../eval/verdict/report.ts";
import { allVerdicts } from "../../eval/verdict/result.ts";
import type { Problem } from "../../core/ir/ir.ts";
import type { Posed } from "../../frontend/model/index.ts";

/**
 * Restricts the integers that Apalache's `Gen` chooses to the ranges that the spec states. The SAT solver can then
 * answer, and it is far faster than Z3 here. `near` has the restricted problem and those ranges.
 *
 * Z3 first checks the ranges as invariants of the initial states. If Init allows other integers, the problem is
 * returned unchanged. `isAll` is true only if the result is known to cover all integers that Init allows.
 */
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
