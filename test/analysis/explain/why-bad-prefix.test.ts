// A finite violation of a temporal property is explained by the few facts that settle it.
import { expect, test } from "vitest";
import { check, explain, explore, toJson, toText } from "../../../src/index.ts";
import { withTuning } from "../../override-tuning.ts";
import { modelOfLines } from "../../soundness/model-of-lines.ts";

const r = String.raw;

const jobs = r`---- MODULE Jobs ----
EXTENDS Integers
VARIABLE clock
IsDone(job) == clock = job
Stays(job) == [](IsDone(job) => []IsDone(job))
====`;

const modelWith = (property: string, next = "n + 1") =>
  modelOfLines(
    [
      "VARIABLE n",
      "J == INSTANCE Jobs WITH clock <- n",
      `Next == n' = ${next}`,
      r`Spec == n = 0 /\ [][Next]_n /\ WF_n(Next)`,
      `P == ${property}`,
    ],
    "SPECIFICATION Spec PROPERTY P",
    { "Jobs.tla": jobs },
  );
const bounded = { engines: ["bounded"], length: 5, workers: 1, findVacuous: false } as const;

/** Returns the lines of the cause, without their source locations. */
function cause(answer: Parameters<typeof toText>[0]): readonly string[] {
  const [, section = ""] = toText(answer, { color: false, width: 100 }).split("Failure, whatever follows\n");
  const lines = section.split("\n\n")[0].split("\n");
  return lines.flatMap((line) => line.replace(/ +\w+\.tla:\d+$/, "").trim() || []);
}

test.each<[property: string, lines: readonly string[]]>([
  ["[](n = 1 => [](n = 1))", ["in state 2", "holds  n = 1", "in state 3", "fails  n = 1", "n = 2"]],
  [
    r`\A job \in {7, 2} : J!Stays(job)`,
    ["in state 3", "holds  clock = 2", "in state 4", "fails  clock = 2", "clock = 3", "n = 3"],
  ],
  [
    "LET Late == n > 1 IN ~(<>(n = 0) /\\ <>Late)",
    ["in state 1", "holds  n = 0", "in state 3", "holds  n > 1", "n = 2"],
  ],
  [
    "[](n = 1 => [][n' < 3]_n)",
    ["in state 2", "holds  n = 1", "in the step from state 3 to state 4", "fails  n' < 3", "n' = 3"],
  ],
])("%s", async (property, lines) => {
  expect(cause(await check(modelWith(property), bounded))).toEqual(lines);
});

test("the facts of a lasso may lie in the second round of its loop", async () => {
  const answer = await explore(modelWith("[](n = 2 => [](n # 1))", "(n + 1) % 3"), { workers: 1 });
  expect(cause(answer)).toEqual([
    "in state 3",
    "holds  n = 2",
    "in state 2, after the loop back",
    "fails  n # 1",
    "n = 1",
  ]);
});

test("the facts are left out if they take too long to find", async () => {
  const model = modelWith("[](n = 3 => [](n # 4))", "(n + 1) % 1200");
  const answer = await withTuning({ "budgets.starvation": 0.001 }, () =>
    check(model, { engines: ["explore"], explain: true, workers: 1 }),
  );
  expect(toJson(answer)).toMatchObject({ verdict: "violated", explanation: { why: { prefix: [] } } });
  expect(toText(answer, { color: false, width: 100 })).not.toContain("Failure");
});

test("an explanation has the same facts, also in JSON", async () => {
  const answer = await explain(modelWith("[](n = 1 => [](n = 1))"), bounded);
  expect(cause(answer)).toContain("fails  n = 1");
  const prefix = [
    { where: "in state 2", reason: { text: "n = 1", truth: true } },
    { where: "in state 3", reason: { text: "n = 1", truth: false } },
  ];
  expect(toJson(answer)).toMatchObject({ explanation: { why: { kind: "fair", prefix } } });
});
