// The law that the cost of the bounded search does not depend on how a spec is factored.
import { readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import type { Problem } from "../../src/core/ir/ir.ts";
import { type ProfileNode, Profiler } from "../../src/core/profile/index.ts";
import { checkBounded } from "../with-verdict.ts";
import { randomFrom } from "../../src/semantics/evaluator/runtime/random.ts";
import { silentReporter } from "../../src/semantics/verdict/report.ts";
import { Budget } from "../../src/runtime/index.ts";
import { isLong, seed } from "../long-checks.ts";
import { problemOf } from "./problem-of.ts";
import { refactor, rewrites } from "./refactor.ts";

/** Choices that are affordable only if the evaluator recognizes their form. */
const idioms = String.raw`---- MODULE Idioms ----
EXTENDS Integers, Sequences, FiniteSets
VARIABLES team, queue, rank
Init == /\ team \in {t \in SUBSET (1..100) : Cardinality(t) <= 2}
        /\ queue = <<>>
        /\ rank \in {f \in [1..8 -> 1..4] : \A i \in 1..7 : f[i] <= f[i + 1]}
Next == \/ \E q \in Seq(1..3) : Len(q) <= 2 /\ queue' = q /\ UNCHANGED <<team, rank>>
        \/ rank' \in {[i \in 1..8 |-> IF i \in s THEN 1 ELSE 2] : s \in SUBSET (1..16)} /\ UNCHANGED <<team, queue>>
Inv == rank \in {f \in [1..8 -> 1..4] : f[1] < 5} /\ Len(queue) < 3
====`;

function specOf(folder: string, spec: string, config = spec): Problem {
  const path = join(import.meta.dirname, "../../specs", folder);
  const read = (file: string): string => readFileSync(join(path, file), "utf8");
  const modules = readdirSync(path).filter((file) => file.endsWith(".tla"));
  return problemOf(
    read(`${spec}.tla`),
    read(`${config}.cfg`),
    {},
    Object.fromEntries(modules.map((m) => [m, read(m)])),
  );
}

const models: readonly (readonly [name: string, problem: () => Problem])[] = [
  ["Idioms", () => problemOf(idioms, "INIT Init NEXT Next INVARIANT Inv")],
  ...[
    ["small", "BoundedQueue"],
    ["small", "Elevator"],
    ["small", "MergeRuns"],
    ["small", "Philosophers"],
    ["classics", "Bakery"],
    ["classics", "RingElection"],
    ["classics", "TokenRing"],
    ["classics", "TwoPhaseCommit"],
    ["cluster-membership", "ClusterMembership"],
    ["multi-paxos", "MultiPaxos", "MultiPaxos_Small"],
    ["onos-config", "Config", "Config_Small"],
  ].map(([folder, spec, config]) => [spec, () => specOf(folder, spec, config)] as const),
];

/** Names are not counted: each rewrite adds one. */
const evaluationsIn = ({ expr, calls, children }: ProfileNode): number =>
  [...children.values()].reduce(
    (sum, child) => sum + evaluationsIn(child),
    expr === null || ["apply", "apply-local", "let", "local"].includes(expr.kind) ? 0 : calls,
  );

/** A search for several errors breaks no symmetry. This spec needs that: its CHOOSE is symmetric only under the guard of
 *  its use, which a shared call does not see. */
const maxErrorsFor = ({ program }: Problem): number => (program.name === "ClusterMembership" ? 2 : 1);

async function costOf(problem: Problem) {
  const profiler = new Profiler(() => 0);
  const options = { length: 3, view: null, seed: 1, solver: "auto", encoding: "auto", crossCheck: false };
  const { verdict, depth, stats } = await checkBounded(
    problem,
    { ...options, maxErrors: maxErrorsFor(problem), profiler, budget: new Budget() },
    silentReporter,
  );
  return { verdict: `${verdict.kind} ${depth}`, terms: stats.terms, evaluations: evaluationsIn(profiler.root) };
}

test.each(models)("a refactoring of %s keeps the verdict and the cost", async (_, problemOfModel) => {
  const problem = problemOfModel();
  const original = await costOf(problem);
  expect(original.verdict).not.toContain("unknown");
  const random = randomFrom(seed);
  for (let round = 0; round < (isLong ? 100 : 5); round++) {
    // each rewrite alone, and then all of them
    const allowed = round % 5 < rewrites.length ? [rewrites[round % 5]] : rewrites;
    const pick = () => (random() < 0.3 ? allowed[Math.floor(random() * allowed.length)] : null);
    const cost = await costOf(refactor(problem, pick));
    const where = `round ${round} (${allowed.join(", ")})`;
    expect(cost.verdict, where).toBe(original.verdict);
    // each copy of an inlined operator is evaluated, though its terms are shared
    for (const measure of allowed.includes("inline") ? (["terms"] as const) : (["terms", "evaluations"] as const))
      expect(cost[measure], `${measure} in ${where}`).toBeLessThanOrEqual(1.5 * original[measure]);
  }
});
