// Suites for wide choices, for the criterion "all", and under limits.
import { expect, test } from "vitest";
import { killedWithin } from "../../../src/commands/api/scope.ts";
import { logOfTrace } from "../../../src/core/log/log-of-trace.ts";
import { follow, type TestsOptions } from "../../../src/index.ts";
import { suiteOf } from "./suite-of.ts";

const purse = (set: string, more = "") => `Add(k) == x' = x + k
Spend(k) == k <= x /\\ x' = IF k = 77777 THEN 1 ELSE x - k
Open(k) == 3 * k = 370368 /\\ x > 0 /\\ x' = 0
Next == \\E k \\in ${set} : Add(k) \\/ Spend(k) ${more}`;
const ring = "Up == x < 9 /\\ x' = x + 1  Back == x = 9 /\\ x' = 0  Next == Up \\/ Back";

test.each([
  ["actions", "1..1000000000"],
  ["actions", "Nat"],
  ["pairs", "1..1000000000"],
  ["branches", "1..1000000000"],
] as const)("%s are covered with a choice from %s", async (goal, set) => {
  expect(await suiteOf(purse(set), { goal })).toMatchObject({ missing: [], exitCode: 0 });
});

test("all: exact data, boundaries and witnesses are reached", async () => {
  const { steps, missing } = await suiteOf(purse("1000..1000000000", "\\/ Open(k)"), {
    goal: "all",
    totalSteps: 60,
    witnesses: ["Add(4242)"],
  });
  expect([missing, steps.length]).toEqual([[], 60]);
  for (const wanted of [/Open\(123456\)/, /Spend\(77777\)/, /^(\d+) Spend\(\1\) 0$/, /Add\(4242\)/])
    expect(steps).toContainEqual(expect.stringMatching(wanted));
});

test("all: the seed determines the suite, which stays within the constraints", async () => {
  const run = (seed: number) => suiteOf(`${purse("1..9")}  Low == x < 20`, { goal: "all", seed }, "CONSTRAINT Low");
  const first = await run(1);
  expect(first).toMatchObject({ missing: ["branch Spend"], cut: null, exitCode: 0 });
  expect((await run(1)).steps).toEqual(first.steps);
  expect((await run(2)).steps).not.toEqual(first.steps);
});

test("all: premises are goals, and a stuttering step has outcomes of its own", async () => {
  const text = "Set(k) == x' = k  Next == \\E k \\in 0..1 : Set(k)  P == x = 1 => x > 0  Q == x = 2 => x > 0";
  const { steps, missing } = await suiteOf(text, { goal: "all" }, "INVARIANTS P Q");
  expect(missing).toEqual(["premise Q"]);
  expect(steps).toContainEqual(expect.stringMatching(/^(\d) Set\(\1\)/));
});

test.each(["actions", "all"] as const)(
  "%s: a goal that does not fit the steps is not called unreachable",
  async (goal) => {
    const { steps, ...rest } = await suiteOf(ring, { goal, totalSteps: 5 });
    expect(rest).toMatchObject({ missing: ["action Back"], cut: "steps", exitCode: 20 });
    expect(steps.length).toBeLessThanOrEqual(5);
  },
);

test.each([
  ["actions", "At(n) == x = n /\\ x' = 1  Next == At(7) \\/ (x < 1 /\\ At(0))", ["0 At(0) 1"]],
  ["branches", "Up == x' = x + 1  Back == x' = 0  Next == IF x < 1 THEN Up ELSE Back", ["0 Up 1", "1 Back 0"]],
  [
    "branches",
    "To(n) == x = n - 1 /\\ x' = n  Either == To(1) \\/ To(2)  Next == x < 9 /\\ Either",
    ["0 To(1) 1", "1 To(2) 2"],
  ],
] as const)("%s: an action under another label is covered", async (goal, text, steps) => {
  expect(await suiteOf(text, { goal })).toMatchObject({ steps, missing: [] });
});

test.each(["actions", "pairs", "branches", "all"] as const)("%s: an interrupted run keeps its tests", async (goal) => {
  const stop = new AbortController();
  const onProgress: TestsOptions["onProgress"] = ({ depth }) => (depth > 2 ? stop.abort() : undefined);
  const text = "Up == x' = x + 1  Never == x < 0 /\\ x' = 0  Next == Up \\/ Never";
  const { steps, cut } = await suiteOf(text, { goal, signal: stop.signal, onProgress });
  expect([steps[0], cut]).toEqual(["0 Up 1", "interrupted"]);
});

test("a killed run claims no depth, since it has checked no property", () => {
  expect(killedWithin(null, { kind: "unknown", depth: 59, reason: "timeout", detail: "" }).verdict).toMatchObject({
    depth: -1,
  });
});

test.each(["actions", "all"] as const)(
  "%s: a witness needs its own call, not just the same successor",
  async (goal) => {
    const text = "Ask(k) == x' = x  Deny(k) == x' = x  Next == \\E k \\in 1..99 : Ask(k) \\/ Deny(k)";
    const { steps } = await suiteOf(text, { goal, totalSteps: 3, witnesses: ["Deny(57)"] });
    expect(steps).toContain("0 Deny(57) 0");
  },
);

test.each(["branches", "all"] as const)("%s: arguments tell apart arms with the same successor", async (goal) => {
  const text = "Ask(k) == IF k = 1 THEN x' = x ELSE UNCHANGED x  Next == \\E k \\in 1..2 : Ask(k)";
  expect(await suiteOf(text, { goal })).toMatchObject({ missing: [] });
});

test.each(["actions", "all"] as const)("%s: witnesses come first when steps are scarce", async (goal) => {
  const text = `${ring} \\/ (x = 0 /\\ x' = -1)`;
  expect((await suiteOf(text, { goal, totalSteps: 10, witnesses: ["x = -1"] })).steps).toContain("0 Next -1");
});

test("all: a limit on tests leaves steps for each goal", async () => {
  const text = "Up == x >= 0 /\\ x' = x + 1  Down == x <= 0 /\\ x' = x - 1  Next == Up \\/ Down";
  expect(await suiteOf(text, { goal: "all", totalSteps: 6, maxTests: 2 })).toMatchObject({ missing: [] });
});

test.each([
  "Put(n) == Apply(n)  Take(n) == Apply(-n)",
  "By(k) == Apply(k)  Put(n) == By(n)  Take(n) == LET m == -n IN By(m)",
])("all: the callers of a shared helper are actions, also in the log: %s", async (callers) => {
  const text = `Apply(k) == x' = (x + k) % 2  ${callers}  Next == \\E n \\in {1} : Put(n) \\/ Take(n)`;
  expect((await suiteOf(text, { goal: "actions" })).steps).toEqual(["0 Apply(1) 1"]);
  const { steps, answer } = await suiteOf(text, { goal: "all" });
  expect(new Set(steps.map((step) => step.split(" ")[1]))).toEqual(new Set(["Put(1)", "Take(1)"]));
  const run = follow(answer.model);
  for (const line of logOfTrace(answer.report.behaviours[0].trace).trim().split("\n"))
    expect(run.accepts(JSON.parse(line))).toMatchObject({ accepted: true });
});

test("the breadth-first search leaves a state with too many successors to the walks", async () => {
  const { missing, answer } = await suiteOf("Put == \\E n \\in 1..20000 : x' = n  Next == Put", {});
  expect([missing, answer.report.states]).toEqual([[], 1]);
});

test.each([1, 2, 3])("all: a witness under another label needs a step through it, with seed %i", async (seed) => {
  const text = "Clear == x' = 0  Reset == x = 0 /\\ Clear  A == x' = x  B == x' = -x  Next == A \\/ B \\/ Reset";
  expect((await suiteOf(text, { goal: "all", totalSteps: 1, witnesses: ["Clear"], seed })).steps).toEqual([
    "0 Reset 0",
  ]);
});
