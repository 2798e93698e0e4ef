// An explicit search of limited depth stands for a time limit, so that no result depends on the clock.
import { expect, test } from "vitest";
import { largestComplete } from "../../../src/commands/answer/fit.ts";
import { type Checked, exitCodeOf } from "../../../src/commands/answer/index.ts";
import { loadStrategy, strategies } from "../../../src/commands/portfolio/strategies.ts";
import { toJson, toText } from "../../../src/commands/report/index.ts";
import { plans } from "../../../src/commands/runner/plans.ts";
import { runRow } from "../../../src/commands/runner/run-alone.ts";
import { runPlan } from "../../../src/commands/runner/run-plan.ts";
import type { Search } from "../../../src/commands/runner/stage.ts";
import type { Options } from "../../../src/commands/task/options.ts";
import { modelOf } from "../../frontend/model/project.ts";
import { withTuning } from "../../override-tuning.ts";

async function fitted(body: string, config: string, given: Options = {}, invariants?: string[]): Promise<Checked> {
  const model = await modelOf(
    {
      "Inner.tla": "---- MODULE Inner ----\nEXTENDS Integers\nCONSTANT K\nASSUME K >= 3\nLow == K < 1000\n====",
      "M.tla": `---- MODULE M ----\nEXTENDS Integers\nCONSTANT N\nVARIABLE x\nInit == x = 0\n${body}\n====`,
      "M.cfg": `INIT Init NEXT Next CONSTANTS ${config}`,
    },
    { invariants },
  );
  const search: Search = (one, options) =>
    runRow(strategies.explore, one, { ...options, depth: options.diagnoses === false ? 5 : 2 });
  const drafts: Checked[] = [];
  const options = { ...given, fit: true, workers: 1, onDraft: (draft: Checked) => void drafts.push(draft) };
  const answer = await withTuning({ "diagnosis.seconds": 0.02 }, () =>
    runPlan(plans.check, { name: "check", search, loadEngine: loadStrategy }, model, options),
  );
  if (exitCodeOf(answer) !== 0) expect(drafts.map(exitCodeOf)).not.toContain(0);
  return answer;
}

const ring = "Next == x' = (x + 1) % N";
const tried = ({ details }: Checked): readonly string[] =>
  (details.fit ?? []).map(({ constants }) => constants.join(" "));

test("complete instances do not count for the configured model", async () => {
  const answer = await fitted(ring, "N = 100");
  expect(exitCodeOf(answer)).toBe(20);
  expect(answer.details.fit?.at(-1)?.status).toBe("unfinished");
  expect(toText(answer, { color: false, width: 120 })).toMatch(
    /Largest complete instance: talus check \S+ --const N=5 --engine explore\n/,
  );
  expect(toJson(answer)).toMatchObject({ verdict: "unknown", complete: false });
});

test("the configured model counts, whether it finishes first or last", async () => {
  const first = await fitted(ring, "N = 2");
  const last = await fitted(ring, "N = 4");
  expect([first, last].map(exitCodeOf)).toEqual([0, 0]);
  expect(toText(last, { color: false, width: 120 })).not.toContain("instance");
  expect([first, last].map(tried)).toEqual([[], ["N=1", "N=2", "N=3"]]);
});

test("a second attempt at the configured model counts as far as it gets", async () => {
  expect(await fitted("Next == x' = (x + 1) % 20", "N = 1")).toMatchObject({ verdict: { kind: "unknown" }, depth: 5 });
});

test("bounds a variable that grows", async () => {
  const { details } = await fitted("Next == x' = x + 1", "N = 1");
  expect(largestComplete(details.fit ?? [])?.constraint).toBe("x <= 4");
});

test("prefers a smaller instance that keeps an action", async () => {
  const body = "Step == x' = (x + 1) % N\nStay == N \\notin 3..50 /\\ x' = x\nNext == Step \\/ Stay";
  const { details } = await fitted(body, "N = 100");
  expect(largestComplete(details.fit ?? [])).toMatchObject({ constants: ["N=2"], lost: [] });
});

test("raises together the constants that an action needs", async () => {
  const body = `CONSTANTS A, B
Step == x' = (x + 1) % (N * N * N)
Stay == A > 1 /\\ B > 1 /\\ x' = x
Next == Step \\/ Stay`;
  const [, , third] = tried(await fitted(body, "N = 100 A = 3 B = 3"));
  expect(third.split(" ").sort()).toEqual(["A=2", "B=2", "N=1"]);
});

test("bisects between a complete instance and an unfinished one", async () => {
  const { details } = await fitted("Next == x' = (x + 1) % (1 + N \\div 6)", "N = 100", { engines: ["explore"] });
  expect(largestComplete(details.fit ?? [])?.constants).toEqual(["N=29"]);
});

test.each([
  ["ASSUME N % 2 = 0", "N = 100", "N=2"],
  ["I == INSTANCE Inner WITH K <- N", "N = 100", "N=3"],
  ["CONSTANT F ASSUME N = 3 * F + 1 Low == x > 0 - F", "N = 100 F = 33 CONSTRAINT Low", "N=4 F=1"],
  ["I(i) == INSTANCE Inner WITH K <- N\nInv == I(x)!Low", "N = 100 INVARIANT Inv", "N=3"],
  ["I(k) == INSTANCE Inner WITH K <- k\nInv == \\A d \\in 0..1 : I(N - d)!Low", "N = 100 INVARIANT Inv", "N=4"],
  ["At(k) == LET I == INSTANCE Inner WITH K <- k IN I!Low\nInv == At(N + 1)", "N = 100 INVARIANT Inv", "N=2"],
  ["CONSTANT S\nI(k) == INSTANCE Inner WITH K <- k\nInv == I(N + x)!Low", "N = 100 S = {a, b} INVARIANT Inv", "S={a}"],
  ["CONSTANTS S, Leader", "N = 100 S = {1, 2, 3} Leader = 3", "S={3} N=1"],
  ["CONSTANT Tag", "N = 100 Tag = 7", "N=1"],
  // no entry can change what an INSTANCE substitutes, unless that has a name of its own
  ["I == INSTANCE Inner WITH K <- 9\nInv == I!Low", "N = 100 CONSTRAINT Inv", "N=1"],
  ["INSTANCE Inner WITH K <- 9", "N = 100 CONSTRAINT Low", "N=1"],
  ["Max == 9\nI == INSTANCE Inner WITH K <- Max\nInv == I!Low", "N = 100 CONSTRAINT Inv", "Max=3 N=1"],
  [
    "CONSTANTS S, a, b const_1 == {a, b} const_2 == 100 ASSUME S # {}",
    "a = a b = b S <- const_1 N <- const_2",
    "S={a} N=1",
  ],
  ["CONSTANTS S, Root ASSUME Root \\in S", "N = 100 S = {a, b, c} Root = c", "S={c} N=1"],
  [
    "CONSTANTS S, Q ASSUME \\A p, q \\in Q : p \\subseteq S /\\ p \\cap q # {}",
    "N = 100 S = {a, b, c} Q = {{a, b}, {a, c}, {b, c}}",
    "S={a} Q={{a}} N=1",
  ],
])("under %s and %s, it starts at %s", async (text, config, smallest) => {
  const answer = await fitted(`${text}\n${ring}`, config);
  expect(tried(answer)[0].split(" ").sort()).toEqual(smallest.split(" ").sort());
  expect(answer.details.fit?.map(({ status }) => status)).not.toContain("invalid");
});

test("an error that replays is the verdict", async () => {
  const { verdict, warnings } = await fitted(`${ring}\nInv == x # 4`, "N = 100 INVARIANT Inv");
  expect(verdict).toMatchObject({ kind: "violated", property: "Inv" });
  expect(warnings).toEqual([]);
});

test.each([
  [`${ring}\nInv == x # N - 1`, "INVARIANT Inv"],
  ["Next == x < N /\\ x' = x + 1", ""],
  [`${ring}\nSpec == <>(N > 50 \\/ x = 9)`, "PROPERTY Spec"],
  [
    "Next == x # 4 /\\ x' \\in {x + 1} \\cup (IF N > 50 THEN {x + 5} ELSE {})\nLow == N < 50 \\/ x # 4",
    "CONSTRAINT Low",
  ],
])("an error of the instance alone is a warning: %s", async (body, config) => {
  const answer = await fitted(body, `N = 100 ${config}`);
  expect(exitCodeOf(answer)).toBe(20);
  const messages = answer.warnings.filter(({ code }) => code === "W790").map(({ message }) => message);
  expect(messages).toEqual([expect.stringMatching(/^with N=\d/)]);
});

test("each check that fails in an instance has its own warning", async () => {
  const { warnings } = await fitted(ring, "N = 100", {}, ["x = 0 \\/ N # 2", "x = 0 \\/ N # 4"]);
  expect(warnings.filter(({ code }) => code === "W790")).toHaveLength(2);
});

test.each([
  ["error", 76],
  ["skip", 20],
] as const)("with undefined values as %s, one in a replay gives the exit code %i", async (undefinedValues, code) => {
  const body = "Next == x' = (x + 1) % (N + 4)\nInv == x = 4 => <<FALSE>>[N] \\/ N > 1";
  expect(exitCodeOf(await fitted(body, "N = 100 INVARIANT Inv", { undefinedValues }))).toBe(code);
});

test("an instance without an initial state is not recommended", async () => {
  const { details } = await fitted(`${ring}\nMany == N > 1`, "N = 100 CONSTRAINT Many");
  expect(details.fit?.[0]).toMatchObject({ status: "invalid", result: "no initial state within the constraints" });
  expect(largestComplete(details.fit?.slice(0, 1) ?? [])).toBeUndefined();
  expect(largestComplete(details.fit ?? [])?.result).toMatch(/^no error within CONSTRAINT Many, 5 states/);
});

test("an instance with a fair behaviour is preferred to a larger one without", () => {
  const fair = { status: "complete", lost: ["Jump"] } as const;
  expect(largestComplete([fair, { status: "complete", lost: [], vacuous: ["Live"] }])).toBe(fair);
});

test("under a VIEW, an action that an instance never takes is not counted", async () => {
  const body = "Step == x' = (x + 1) % N\nJump == x = 9 /\\ x' = 0\nNext == Step \\/ Jump\nSeen == x";
  const { details } = await fitted(body, "N = 100 VIEW Seen", { findVacuous: false });
  expect(largestComplete(details.fit ?? [])?.result).toBe("no error under VIEW Seen, 5 states, 1 of 2 actions");
});

test("names the actions and premises that are lost", async () => {
  const body = "Step == x' = (x + 1) % N\nJump == x = 9 /\\ x' = 0\nNext == Step \\/ Jump\nInv == x = 8 => x > 0";
  const { details } = await fitted(body, "N = 100 INVARIANT Inv");
  expect(largestComplete(details.fit ?? [])?.lost).toEqual(["Jump", "a premise of Inv"]);
  expect(largestComplete(details.fit ?? [])?.result).toBe("no error, 5 states, 1 of 2 actions");
});
