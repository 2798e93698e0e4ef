import { Budget } from "../../../src/runtime/index.ts";
import { checksOf } from "../../../src/core/ir/checks-of.ts";
import { expect, test } from "vitest";
import type { SimulateResult } from "../../../src/engines/simulation/report.ts";
import type { SimulateOptions } from "../../../src/engines/simulation/simulate.ts";
import { simulate, type WithVerdict } from "../../with-verdict.ts";
import { silentReporter } from "../../../src/semantics/verdict/report.ts";
import { createEvaluator, replay } from "../../../src/semantics/evaluator/index.ts";
import { problemOf } from "../../fuzz/problem-of.ts";
import { specProblem } from "../spec-problem.ts";
import { cases, moduleText } from "../bfs/cases.ts";
import { verdictsOf } from "../../../src/semantics/verdict/conclude.ts";

function walks(
  problem: Parameters<typeof simulate>[0],
  options: Partial<SimulateOptions> = {},
): Promise<WithVerdict<SimulateResult>> {
  return simulate(
    problem,
    {
      walks: 200,
      length: 40,
      seed: 1,
      budget: new Budget(),
      now: () => 0,
      ...options,
    },
    silentReporter,
  );
}

/** Cases whose outcome does not depend on what states came before, and in which one thing at most can go wrong. */
const outcomes = cases.filter(
  (c) => !/TLCGet|TLCSet|VIEW|_POSSIBLE/.test(moduleText(c) + c.config) && !c.name.startsWith("a deadlock before"),
);

const runs = outcomes.flatMap((c) => [false, true].map((uniform) => ({ ...c, uniform })));

test.each(runs)("walks (uniform: $uniform) find in $name what a search finds", async (c) => {
  const { verdict } = await walks(problemOf(moduleText(c), c.config), { uniform: c.uniform });
  const found =
    verdict.kind === "unknown" ? "holds" : verdict.kind === "violated" ? `violated ${verdict.property}` : verdict.kind;
  expect(found).toBe(c.expected.split(/[,;]/)[0]);
});

test("the same seed takes the same walks, and the spec allows the trace", async () => {
  const problem = specProblem(
    "cluster-membership/ClusterMembership.tla",
    "cluster-membership/ClusterMembership_Buggy.cfg",
  );
  const [once, again, other] = [
    await walks(problem, { seed: 5 }),
    await walks(problem, { seed: 5 }),
    await walks(problem, { seed: 6 }),
  ];
  expect(verdictsOf(again)).toEqual(verdictsOf(once));
  expect(again.details.coverage).toEqual(once.details.coverage);
  expect(other.details.coverage.generated).not.toBe(once.details.coverage.generated);
  const { verdict } = once;
  const invariant = checksOf(problem, "required", "state").find((p) => p.name === "NoSplitBrain");
  if (verdict.kind !== "violated" || invariant === undefined) throw new Error(verdict.kind);
  expect(
    replay(problem, createEvaluator(problem.program), verdict.trace, { kind: "violated", check: invariant }),
  ).toMatchObject({ ok: true });
  expect(verdict.trace.states.slice(1).every((s) => s.action !== null && s.action.name !== "Next")).toBe(true);
});

test("walks end after their length", async () => {
  const report = await walks(specProblem("small/Counter.tla", "small/Counter_Unbounded.cfg"), { walks: 10, length: 7 });
  expect([report.details.coverage.walks, report.details.coverage.longest, report.verdict.kind]).toEqual([
    10,
    7,
    "unknown",
  ]);
});
