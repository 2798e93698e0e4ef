// An answer keeps everything that the run has established, also beside an error.
import { expect, test } from "vitest";
import { type Checked, exitCodeOf } from "../../src/commands/answer/index.ts";
import { explore } from "../../src/commands/api/index.ts";
import { pose } from "../../src/frontend/model/index.ts";
import { afterEvent, newAttempt } from "../../src/commands/portfolio/attempt.ts";
import { checkAbilities, mergeAttempts } from "../../src/commands/runner/answer/merge-attempts.ts";
import { begin } from "../../src/commands/task/run.ts";
import { filesOf, toJson, toText } from "../../src/commands/report/index.ts";
import { bounded, simulate } from "../commands/portfolio/alone.ts";
import { modelOfLines } from "./model-of-lines.ts";

const statuses = ({ obligations = [] }: Checked) =>
  Object.fromEntries(obligations.map(({ name, result }) => [name, result.status]));

const lines = [
  "VARIABLE x",
  "Init == x = 0",
  "Next == x' = (x + 1) % 20",
  "Spec == Init /\\ [][Next]_x",
  "InRange == x < 20  Small == x < 15  Fills == <>(x = 20)  Seven == x = 7  Full == x = 20",
];
const style = { color: false, width: 120 };

test("a lasso after the whole search leaves the invariants proved", async () => {
  const answer = await explore(modelOfLines(lines, "SPECIFICATION Spec INVARIANT InRange PROPERTY Fills"));
  expect(statuses(answer)).toEqual({ InRange: "proved", Fills: "violated", "no deadlock": "proved" });
});

test("so does an unreachable _POSSIBLE, and a reachable one stays reached", async () => {
  const answer = await explore(modelOfLines(lines, "SPECIFICATION Spec INVARIANT InRange _POSSIBLE Seven Full"));
  expect(statuses(answer)).toEqual({ InRange: "proved", Seven: "proved", Full: "violated", "no deadlock": "proved" });
  expect([exitCodeOf(answer), toText(answer, style).includes("No error")]).toEqual([10, false]);
});

test("a safety violation leads a shorter lasso, and both keep their traces", async () => {
  const model = modelOfLines(lines, "SPECIFICATION Spec INVARIANT Small PROPERTY Fills");
  const attempts = [
    afterEvent(newAttempt("bounded"), { kind: "answer", answer: await bounded(model, { length: 2 }) }, 1),
    afterEvent(newAttempt("walks"), { kind: "answer", answer: await simulate(model, { workers: 1 }) }, 1),
  ];
  const answer = mergeAttempts(model, pose(model, checkAbilities), attempts, begin({}));
  expect([exitCodeOf(answer), statuses(answer)]).toMatchObject([12, { Small: "violated", Fills: "violated" }]);
  expect(toText(answer, style)).toContain("Also: Property Fills is violated");
  expect(toJson(answer).counterexamples).toMatchObject([{ property: "Small" }, { property: "Fills" }]);
  expect(filesOf(answer, new Date(), new Date()).map(({ name }) => name)).toContain("Spec_Trace2.itf.json");
});
