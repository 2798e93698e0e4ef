import type { Check, Problem } from "../../../core/ir/ir.ts";
import { checkBounded } from "../../../engines/bmc/check-bounded.ts";
import { createLevelled } from "../../../semantics/evaluator/levelled.ts";
import { truthOf } from "../../../semantics/evaluator/judge.ts";
import { type CheckOptions, neverDone, type Reporter } from "../../../semantics/verdict/report.ts";
import type { Evidence } from "../../../semantics/verdict/evidence.ts";
import type { Posed } from "../../../frontend/model/index.ts";
import { tuning } from "../../../runtime/index.ts";
import { verdictOf } from "../../../semantics/verdict/conclude.ts";

/**
 * Restricts the strings, keys and integers that Apalache's `Gen` chooses to the ranges that the spec states. The formula
 * is then much smaller, and often needs only the SAT solver. The problem stays as it is if no range applies.
 *
 * Precondition: a range holds in all initial states of `problem`. That is checked first, and a counterexample removes
 * the ranges that it violates. If that check is undecided, only a violation within the ranges is `found`.
 */
export async function withinRanges(
  problem: Problem,
  { near }: Posed,
  options: CheckOptions,
  reporter: Reporter,
): Promise<{ readonly problem: Problem } | { readonly found: Evidence }> {
  if (near === null) return { problem };
  const { evaluator } = createLevelled(problem.program);
  const budget = options.budget.child({ timeShare: 1 / 2, workSeconds: tuning.budgets.withinRanges });
  const { seed, crossCheck } = options;
  let checks = near.ranges;
  const dropViolated = (found: Evidence): boolean => {
    const verdict = verdictOf(found);
    if (verdict.kind !== "violated") return false;
    const holds = (range: Check): boolean => truthOf(evaluator, range, verdict.trace.states[0].values, null) === true;
    checks = checks.filter((range) => range.name !== verdict.property && holds(range));
    return checks.length > 0;
  };
  const settings = { length: 0, maxErrors: 1, view: null, solver: "auto", encoding: "auto" } as const;
  for (;;) {
    // one search usually tests all ranges, but it cannot always go on after a violation
    const result = await checkBounded(
      { ...problem, checks, liveness: [], checkDeadlock: false },
      { ...settings, seed, crossCheck, budget, goesOn: dropViolated },
      neverDone(reporter),
    );
    const verdict = verdictOf(result);
    if (verdict.kind === "holds") return { problem: near.problem(checks) };
    if (verdict.kind === "unknown") {
      const found = await violationOf(near.problem(checks), options, reporter);
      return found === null ? { problem } : { found };
    }
    if (!dropViolated(result)) return { problem };
  }
}

/** Returns a safety violation of a problem that may lack initial states. It clears no depth, and need not be shortest. */
async function violationOf(narrowed: Problem, options: CheckOptions, reporter: Reporter): Promise<Evidence | null> {
  if (options.maxErrors > 1) return null;
  const budget = options.budget.child({ timeShare: 1 / 2 });
  const result = await checkBounded({ ...narrowed, liveness: [] }, { ...options, budget }, neverDone(reporter));
  const verdict = verdictOf(result);
  if (verdict.kind !== "violated") return null;
  const details = verdict.trace.states.length > 1 ? { isShortest: false } : {};
  return { ...result, findings: [verdict], covered: [], depth: -1, facts: [], warnings: [], details };
}
