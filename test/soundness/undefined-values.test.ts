// `undefinedValues: "skip"`: an undefined operand is excused if it cannot affect the result, and a step that needs one
// is skipped. After a skipped step, the search may report a counterexample (with warning W609), but never success.
import { expect, test } from "vitest";
import { readModel } from "../../src/frontend/model/read-model.ts";
import { type Checked, check, type CheckOptions, memoryHost, type Model } from "../../src/index.ts";
import { module } from "../apps/cli/talus.ts";

const library = module(
  "Lib",
  "LOCAL INSTANCE Integers",
  "VARIABLE v",
  "LOCAL Known(i) == <<1, 2>>[i] > 0",
  "Step == (Known(v) \\/ v = 0) /\\ v' = (v + 1) % 3",
);

/** x starts at 0, where `At(x)` is undefined. */
function modelOf(next: string, invariant = "x < 9", more = ""): Model {
  const text = module(
    "M",
    "EXTENDS Integers, Sequences, TLC",
    "VARIABLE x",
    "At(i) == <<1, 2>>[i]",
    "Total(i) == 1",
    "Up == x' = (x + 1) % 3",
    "Either(a, b) == a \\/ b",
    "I == INSTANCE Lib WITH v <- x",
    "Init == x = 0",
    `Next == ${next}`,
    `Inv == ${invariant}`,
  );
  const files = { "M.tla": text, "M.cfg": `INIT Init NEXT Next INVARIANT Inv ${more}`, "Lib.tla": library };
  return readModel({ spec: "M.tla" }, memoryHost(files));
}

const skip: CheckOptions = { undefinedValues: "skip", engines: ["bounded"], length: 4, findVacuous: false };

/** The kind of the verdict, followed by the codes of the warnings. */
const summary = ({ verdict, warnings }: Checked): string =>
  [verdict.kind, ...warnings.map(({ code }) => code)].join(" ");

test.each([
  "(x = 0 \\/ At(x) > 0) /\\ Up",
  "(At(x) > 0 \\/ x = 0) /\\ Up",
  "~(At(x) > 5 /\\ x # 0) /\\ Up",
  "(At(x) > 5 => x = 0) /\\ Up",
  "(\\E i \\in {x, 1} : At(i) > 0) /\\ Up",
  "~(\\A i \\in {x, 1} : At(i) > 1) /\\ Up",
  "Either(At(x) > 0, x = 0) /\\ Up",
  "(At(x) > 0 /\\ x # 0 /\\ x' = 0) \\/ Up",
  "(Head(<<>>) + 1 > 0 \\/ TRUE) /\\ Up",
  "ENABLED (x' = At(x) \\/ Up) /\\ Up",
  "I!Step",
])("the undefined operand of %s cannot affect the result", async (next) => {
  const model = modelOf(next);
  expect(summary(await check(model, { ...skip, undefinedValues: "error" }))).toBe("evaluation-error");
  expect(summary(await check(model, skip))).toBe("holds");
});

test.each([
  "x' = At(x) \\/ Up",
  "Up \\/ x' = 2 \\div x",
  "(At(x) > 0 /\\ Up) \\/ Up",
  "(IF At(x) > 0 THEN x' = 7 ELSE Assert(FALSE, 0)) \\/ Up",
  "(CASE x > 0 -> x' = 0) \\/ Up",
  "(x' = CHOOSE i \\in 1..x : TRUE) \\/ Up",
  "\\E i \\in 0..2 : x' = At(i)",
])("after a skipped step of %s there is a counterexample or the error", async (next) => {
  expect(summary(await check(modelOf(next, "x # 2"), skip))).toBe("violated W609");
  const { verdict, depth } = await check(modelOf(next), skip);
  expect([verdict.kind, depth]).toEqual(["evaluation-error", -1]);
});

// Columns: the case, Next, the invariant, and the expected summary.
test.each([
  ["a skipped step is not a deadlock", "x' = At(x)", "x < 9", "evaluation-error"],
  [
    "a skipped step among wide choices is not a deadlock",
    "\\E i \\in 0..100000 : i = 77 /\\ x' = i \\div x",
    "x < 9",
    "evaluation-error",
  ],
  ["a deadlock in another state is reported", "x = 0 /\\ (x' = At(x) \\/ Up)", "x < 9", "deadlock W609"],
  ["a skipped step is not a false ENABLED", "Up", "ENABLED (x' = At(x))", "evaluation-error"],
  ["a skipped step is not a true ENABLED", "Up", "x = 0 => ~ENABLED (x' = At(x))", "evaluation-error"],
  ["an undefined invariant is not violated", "Up", "At(x) > 0", "evaluation-error"],
  ["an undefined invariant hides no later violation", "Up", "At(x) < 2", "violated W609"],
  ["a failed Assert is not excused", "(At(x) > 0 \\/ Assert(x # 0, 0) \\/ TRUE) /\\ Up", "x < 9", "assert"],
])("%s", async (_, next, invariant, expected) => {
  expect(summary(await check(modelOf(next, invariant), skip))).toBe(expected);
});

test("an override decides whether a value is undefined", async () => {
  expect(summary(await check(modelOf("x' = At(x)", "x < 9", "CONSTANT At <- Total"), skip))).toBe("holds");
});

test("the portfolio hands an undefined value to the bounded search, beyond its default length too", async () => {
  const model = modelOf("(x = 12 => (At(x) > 0 \\/ TRUE)) /\\ x' = x + 1", "x < 13");
  const answer = await check(model, { undefinedValues: "skip", engines: ["bounded", "explore"], findVacuous: false });
  expect(summary(answer)).toBe("violated");
});

test("an engine that does not skip says so", async () => {
  const answer = await check(modelOf("x' = At(x) \\/ Up", "x # 2"), { ...skip, engines: ["explore"] });
  expect(summary(answer)).toBe("evaluation-error W733");
});

test("a bounded search that cannot encode the spec says that it could not skip", async () => {
  const model = modelOf("x' = At(x) \\/ x' = TLCEval(RandomElement({1, 2}))");
  expect(summary(await check(model, { ...skip, engines: ["bounded", "explore"] }))).toBe("evaluation-error W735");
});

test.each([
  ["Up", []],
  ["TRUE \\cdot Up", ["unknown"]],
])("a search that gives up after an undefined value says so: %s", async (next, kinds) => {
  const { verdict, others } = await check(modelOf(next, "At(x) > 0"), skip);
  expect([verdict, ...others].map(({ kind }) => kind)).toEqual(["evaluation-error", ...kinds]);
});
