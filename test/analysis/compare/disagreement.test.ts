import { expect, test } from "vitest";
import { Budget } from "../../../src/runtime/index.ts";
import { conclusion, type Engines, pointsOf, realEngines } from "../../../src/analysis/compare/index.ts";
import { compareEngines } from "../../../src/analysis/compare/compare.ts";
import { ReplayRefused } from "../../../src/semantics/verdict/confirm.ts";
import { silentReporter } from "../../../src/semantics/verdict/report.ts";
import type { Verdict } from "../../../src/semantics/verdict/verdict.ts";
import { problemOf } from "../../fuzz/problem-of.ts";
import { problemOfRow, rows } from "./rows.ts";
import { earned, evidenceFor } from "../../earned.ts";
import { verdictOf } from "../../../src/semantics/verdict/conclude.ts";

const violating = problemOf(
  "---- MODULE Spec ----\nEXTENDS Integers\nVARIABLE x\nInit == x \\in 0..1\nNext == x' = x + 2\nSmall == x < 4\nOdd == x # 7\n====",
  "INIT Init\nNEXT Next\nINVARIANTS Small Odd\n",
);
const holding = problemOf(
  "---- MODULE Spec ----\nEXTENDS Integers\nVARIABLE x\nInit == x \\in 0..1\nNext == x' = x + 2\nSmall == x < 40\n====",
  "INIT Init\nNEXT Next\nINVARIANT Small\n",
);

const options = {
  length: 4,
  maxErrors: 1,
  view: null,
  seed: 0,
  solver: "auto",
  encoding: "auto",
  budget: new Budget(),
  states: 1000,
  now: () => 0,
} as const;

async function points(
  problem: typeof violating,
  engines: Partial<Engines>,
): Promise<{ readonly outcome: string; readonly differing: readonly string[]; readonly sides: readonly string[] }> {
  const comparison = await compareEngines(problem, options, silentReporter, { ...realEngines, ...engines });
  const all = pointsOf(comparison);
  return {
    outcome: conclusion(all),
    differing: all.filter((p) => p.agree !== true).map((p) => p.what),
    sides: comparison.artefacts.map((a) => a.name),
  };
}

test.each(rows)("all agree: $of", async (row) => {
  const comparison = await compareEngines(problemOfRow(row), { ...options, length: row.depth ?? 5 }, silentReporter);
  const all = pointsOf(comparison);
  expect(all.filter((p) => p.agree !== true)).toEqual([]);
});

/** The real engine, with its first verdict changed. */
const checkSaying =
  (change: (verdict: Verdict) => Verdict): Engines["check"] =>
  async (...args) => {
    const report = await realEngines.check(...args);
    return { ...evidenceFor(change(verdictOf(report))), depth: report.depth, stats: report.stats };
  };

const longer = (v: Verdict): Verdict =>
  v.kind === "violated"
    ? {
        ...v,
        trace: { ...v.trace, states: [...v.trace.states, { values: [v.trace.states.length * 2 + 1], action: null }] },
      }
    : v;

test("engines as they are agree", async () => {
  expect(await points(violating, {})).toEqual({
    outcome: "agree",
    differing: [],
    sides: ["check", "enumeration", "explore"],
  });
  expect(await points(holding, {})).toEqual({ outcome: "agree", differing: [], sides: [] });
});

test.each<[string, typeof violating, Partial<Engines>, readonly string[]]>([
  [
    "check misses a violation",
    violating,
    { check: checkSaying(() => earned({ kind: "holds", depth: 4, complete: false })) },
    ["verdict", "what is wrong"],
  ],
  [
    "check names another property",
    violating,
    { check: checkSaying((v) => (v.kind === "violated" ? { ...v, property: "Odd" } : v)) },
    ["what is wrong", "states of a shortest trace"],
  ],
  [
    "check has a longer counterexample",
    violating,
    { check: checkSaying(longer) },
    ["states of a shortest trace", "the trace of check"],
  ],
  [
    "check reports a deadlock in place of a violation",
    violating,
    { check: checkSaying((v) => (v.kind === "violated" ? { kind: "deadlock", trace: v.trace } : v)) },
    ["verdict", "what is wrong", "states of a shortest trace"],
  ],
  [
    "check makes a counterexample up",
    violating,
    {
      check: async () => {
        throw new ReplayRefused("a counterexample of the symbolic engine does not replay: step 1", {
          variables: ["x"],
          states: [{ values: [9], action: null }],
        });
      },
    },
    ["the trace of check"],
  ],
  [
    "explore misses a violation",
    violating,
    {
      explore: async (problem, o, r) => ({
        ...(await realEngines.explore(problem, o, r)),
        findings: [],
        covered: evidenceFor(earned({ kind: "holds", depth: 4, complete: false })).covered,
      }),
    },
    ["verdict", "what is wrong", "distinct states"],
  ],
  [
    "explore counts a state twice",
    holding,
    {
      explore: async (problem, o, r) => {
        const report = await realEngines.explore(problem, o, r);
        const { search } = report.details;
        return { ...report, details: { ...report.details, search: { ...search, distinct: search.distinct + 1 } } };
      },
    },
    ["distinct states"],
  ],
  [
    "check does not accept the explicit trace",
    violating,
    { accepts: async () => ({ kind: "refused", state: 1 }) },
    ["the explicit trace"],
  ],
])("%s", async (_, problem, engines, differing) => {
  const found = await points(problem, engines);
  expect(found.outcome).toBe("disagree");
  expect(found.differing).toEqual(differing);
  if (problem === violating) expect(found.sides).toContain("enumeration");
});

test("the search finds a violation that the VIEW hides, as the other checkers do", async () => {
  const hidden = problemOf(
    "---- MODULE Spec ----\nEXTENDS Integers\nVARIABLES x, y\nInit == x = 0 /\\ y = 0\nNext == x' = (x + 1) % 3 /\\ y' = y + 1\nI == y < 4\nV == x\n====",
    "INIT Init\nNEXT Next\nINVARIANT I\nVIEW V\n",
  );
  expect(await points(hidden, {})).toMatchObject({ outcome: "agree", differing: [] });
});

test("what an engine does not know is not a disagreement and no agreement", async () => {
  const timeout: Verdict = { kind: "unknown", depth: 2, reason: "timeout", detail: "" };
  expect(await points(violating, { check: checkSaying(() => timeout) })).toMatchObject({ outcome: "unknown" });
  expect(
    await points(holding, { enumerate: (problem, limits) => realEngines.enumerate(problem, { ...limits, states: 1 }) }),
  ).toMatchObject({ outcome: "unknown" });
  expect(await points(violating, { accepts: async () => ({ kind: "unknown", reason: "timeout" }) })).toMatchObject({
    outcome: "unknown",
    differing: ["the explicit trace"],
  });
});

test("a long trace with nested values is accepted at the cost of a few states", async () => {
  const text = String.raw`---- MODULE Spec ----
EXTENDS Integers, Sequences
VARIABLES log, seen
Init == log = <<>> /\ seen = {}
Next == \E n \in 1..3 : log' = Append(log, n) /\ seen' = {Append(s, n) : s \in seen} \union {log}
Short == Len(log) < 9 \/ \E i \in DOMAIN log : log[i] # 2
====`;
  const problem = problemOf(text, "INIT Init NEXT Next INVARIANT Short");
  const [{ trace }] = realEngines.enumerate(problem, { depth: 9, states: 50_000, expired: () => false }).findings;
  const accepts = (workSeconds: number) =>
    realEngines.accepts(problem, trace, {
      solver: "auto",
      encoding: "bits",
      budget: new Budget().child({ workSeconds }),
    });
  expect(await accepts(0.05)).toEqual({ kind: "accepted" });
});

test("a row that runs out of work cannot tell, and the others are reported before it", async () => {
  const seen: string[][] = [];
  const onPoints = (sofar: readonly { what: string }[]) => void seen.push(sofar.map(({ what }) => what));
  const spent = { budget: new Budget({ signal: AbortSignal.abort() }) };
  const engines: Engines = {
    ...realEngines,
    accepts: (problem, trace, own) => realEngines.accepts(problem, trace, { ...own, ...spent }),
  };
  const all = pointsOf(await compareEngines(violating, { ...options, onPoints }, silentReporter, engines));
  expect(all.filter(({ agree }) => agree !== true)).toMatchObject([
    { what: "the explicit trace", said: { check: "cannot tell" } },
  ]);
  const first = seen.find((rows) => rows.includes("verdict"));
  expect(first).toContain("the trace of check");
  expect(first).not.toContain("the explicit trace");
});

test("before any row is decided, the progress says what each checker has covered", async () => {
  const seen: unknown[] = [];
  await compareEngines(violating, { ...options, length: 1, onPoints: ([row]) => void seen.push(row) }, silentReporter);
  expect(seen.slice(0, 2)).toMatchObject([
    { what: "covered", said: { check: "1 step" } },
    { what: "covered", said: { check: "1 step", explore: expect.stringMatching(/^1 step, \d+ states$/) } },
  ]);
});
