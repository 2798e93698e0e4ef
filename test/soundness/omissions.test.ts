// Whatever a run leaves out is listed in its answer, and keeps it from a success.
import { expect, test } from "vitest";
import { check, dfs, exitCodeOf, induct, toJson } from "../../src/index.ts";
import { splitAndMerge } from "./counter-model.ts";
import { modelOfLines } from "./model-of-lines.ts";

const reasonsOf = ({ omissions }: { omissions: readonly { reason: string }[] }) => omissions.map((one) => one.reason);

test.each([
  ["Next", "stage' = stage + 1 /\\ cost' = <<5>>[stage]"],
  ["a guard", "<<5>>[stage] > 0 /\\ stage' = stage + 1 /\\ cost' = cost"],
])("a step that was skipped in %s refutes no _POSSIBLE, and proves no invariant", async (_, step) => {
  const model = modelOfLines(
    [
      "VARIABLES stage, cost",
      "Init == stage = 1 /\\ cost = 0",
      `Next == stage < 3 /\\ ${step}`,
      "Finished == stage = 3",
      "Early == stage < 3",
    ],
    "INIT Init NEXT Next _POSSIBLE Finished INVARIANT Early CHECK_DEADLOCK FALSE",
  );
  const answer = await check(model, { undefinedValues: "skip", engines: ["bounded"] });
  expect([exitCodeOf(answer), ...reasonsOf(answer)]).toEqual([75, "undefined"]);
  expect(answer.obligations?.map(({ result }) => result.status)).toEqual(["unchecked", "unchecked"]);
});

const epochs = (isCheckpoint: string) =>
  modelOfLines(
    [
      "VARIABLES epoch, granted",
      "Init == epoch = 0 /\\ granted = 0",
      "Tick == epoch' = epoch + 1 /\\ UNCHANGED granted",
      `Grant == granted' = (IF ${isCheckpoint} THEN epoch + 1 ELSE epoch) /\\ UNCHANGED epoch`,
      "Next == Tick \\/ Grant",
      "TypeOK == epoch \\in Nat /\\ granted \\in Nat",
      "NotAhead == granted <= epoch",
      "Inv == TypeOK /\\ NotAhead",
    ],
    "INIT Init NEXT Next CHECK_DEADLOCK FALSE",
  );

test.each([2, 3])("%i jobs do not prove an induction whose step enumerates an infinite set", async (parts) => {
  const model = epochs("epoch \\in {100 * k + 100 : k \\in Nat}");
  const merged = await splitAndMerge(model, { candidate: ["Inv"], parts });
  expect(merged.verdict.kind).toBe("unknown");
  expect(reasonsOf(merged)).toEqual(["undecided"]);
});

test("jobs still prove a true invariant of such a step", async () => {
  const model = epochs("epoch \\in {-k - 1 : k \\in Nat}");
  expect((await induct(model, { candidate: ["Inv"] })).verdict.kind).toBe("proved");
  expect((await splitAndMerge(model, { candidate: ["Inv"], parts: 2 })).verdict.kind).toBe("proved");
});

const counter = ["VARIABLE x", "Init == x = 0", "Next == x' = x + 1", "Live == <>(x = 1)", "Low == x >= 0"];

test("a check that was left out claims no greater depth than the search", async () => {
  const model = modelOfLines(counter, "INIT Init NEXT Next PROPERTY Live");
  const answer = await dfs(model, { length: 4 });
  expect(answer.verdict).toMatchObject({ kind: "unknown", depth: 4 });
  expect(toJson(answer)["omissions"]).toEqual([
    { reason: "unchecked", detail: "Live was not checked", checks: ["Live"] },
  ]);
});

test("a choice from only some values is listed with its place", async () => {
  const lines = ["VARIABLE x", "Init == x \\in Seq({1})", "Next == x' = x", "Short == Len(x) < 9"];
  const answer = await check(modelOfLines(lines, "INIT Init NEXT Next INVARIANT Short"), { engines: ["bounded"] });
  expect(toJson(answer)).toMatchObject({
    verdict: "unknown",
    omissions: [{ reason: "values", place: expect.stringContaining("Spec.tla:4") }],
  });
});

test("a symbolic success says so if nothing has cross-checked it", async () => {
  const model = modelOfLines(counter, "INIT Init NEXT Next INVARIANT Low");
  const codesWith = async (crossCheck: boolean) => {
    const { verdict, warnings } = await check(model, { engines: ["bounded"], length: 2, crossCheck });
    return [verdict.kind, ...warnings.map(({ code }) => code)];
  };
  expect(await codesWith(true)).toEqual(["holds"]);
  expect(await codesWith(false)).toEqual(["holds", "W716"]);
});
