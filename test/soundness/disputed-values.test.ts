// Where other tools compute another value, Talus warns, and only if such a value occurs in what it has checked.
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { check, dfs, explore, induct, memoryHost, type Model, prove, readModel, simulate } from "../../src/index.ts";
import type { Checked } from "../../src/commands/answer/index.ts";
import { module, talus } from "../apps/cli/talus.ts";
import { hasQuint, useOwnCache } from "../frontend/quint/quint.ts";
import { temporaryFolder } from "../temporary-folder.ts";

useOwnCache();

/** Returns each such warning as its code, "is" or "may", and the text that it points to. */
const disputesOf = ({ warnings, model }: Checked) =>
  warnings
    .filter(({ code }) => ["W292", "W366", "W367", "W712"].includes(code))
    .map(({ code, message, span }) => {
      const text = model.sources.get(span.file)?.slice(span.start, span.end);
      return `${code} ${message.includes(" may ") ? "may" : "is"} ${text}`;
    });

const workers = 1;
const commands = [
  (model: Model) => explore(model, { workers }),
  (model: Model) => check(model, { workers, engines: ["bounded"], length: 5 }),
  (model: Model) => check(model, { workers, engines: ["diagrams"] }),
];

/** n counts down from 2 to -2, and y takes the value of the expression, all behind an INSTANCE. */
const countdown = (expression: string, invariant = "TRUE") =>
  readModel(
    { spec: "M.tla" },
    memoryHost({
      "Inner.tla": module(
        "Inner",
        "EXTENDS Integers, FiniteSets, Folds",
        "CONSTANT N",
        "VARIABLES n, y",
        "Share(d) == 7 \\div d",
        "Before(i) == (i - 1) % N",
        "Apply(F(_), v) == F(v)",
        "Put(v, e) == v' = e",
        "Init == n = 2 /\\ y = 0",
        `Next == n > -2 /\\ Put(n, n - 1) /\\ y' = (${expression})`,
      ),
      "M.tla": module(
        "M",
        "EXTENDS Integers",
        "VARIABLES a, b",
        "I == INSTANCE Inner WITH N <- 3, n <- a, y <- b",
      ).replace("====", `Init == I!Init\nNext == I!Next\nInv == ${invariant}\n====`),
      "M.cfg": "INIT Init NEXT Next INVARIANT Inv CHECK_DEADLOCK FALSE",
    }),
  );

test.each([
  ["IF n' = 0 THEN 0 ELSE Share(n')", ["W366 is 7 \\div d"]],
  ["LET d == n' - 5 IN Apply(Share, d)", ["W366 is 7 \\div d"]],
  ["Cardinality({9 \\div d : d \\in {n - 4}})", ["W366 is 9 \\div d"]],
  ["Share(-2) + (1 \\div (n - 3))", ["W366 is 7 \\div d", "W366 is 1 \\div (n - 3)"]],
  ["Before(0)", ["W366 is (i - 1) % N"]],
  // guarded, without a remainder, or the same in all tools
  ["IF n' > 0 THEN Share(n') ELSE 0", []],
  ["Share(n + 3)", []],
  ["IF n' = 0 THEN 0 ELSE 8 \\div n'", []],
  ["Before(n) + (n \\div 2)", []],
  ["Before(1)", []],
])("y' = %s warns of %j under each engine", async (expression, expected) => {
  const model = await countdown(expression);
  for (const run of commands) expect(disputesOf(await run(model))).toEqual(expected);
});

test.each([
  ["IF n' = 0 THEN 0 ELSE Share(n')", ["W366 is 7 \\div d"]],
  ["Share(n + 3)", []],
])("y' = %s warns of %j under the other commands", async (expression, expected) => {
  const model = await countdown(expression, "a \\in -2..2 /\\ b \\in -9..9");
  const answers = [
    await prove(model, { workers }),
    await simulate(model, { workers, walks: 3 }),
    await dfs(model),
    await induct(model, { candidate: ["Inv"] }),
  ];
  expect(answers.map(disputesOf)).toEqual(answers.map(() => expected));
});

test("only the checked steps count: those within the bound, or of the counterexample", async () => {
  const expression = "IF n' = 0 THEN 0 ELSE Share(n')";
  const bounded = async (length: number, invariant?: string) =>
    disputesOf(await check(await countdown(expression, invariant), { workers, engines: ["bounded"], length }));
  expect([await bounded(3), await bounded(4)]).toEqual([[], ["W366 is 7 \\div d"]]);
  expect([await bounded(9, "a > 0"), await bounded(9, "a > -2")]).toEqual([[], ["W366 is 7 \\div d"]]);
});

test("the explicit search is followed only to its depth, or to its counterexample", async () => {
  const expression = "IF n' = 0 THEN 0 ELSE Share(n')";
  const searched = async (depth: number | undefined, invariant?: string) =>
    disputesOf(await explore(await countdown(expression, invariant), { workers, depth }));
  const found = [await searched(3), await searched(undefined, "a > 0"), await searched(4)];
  expect(found).toEqual([[], [], ["W366 is 7 \\div d"]]);
});

const [inRange, quotient] = ["a \\in -2..2 /\\ b \\in -9..9", "I!Share(a - 3) < 0"];

test.each<[name: string, run: (model: Model) => Promise<Checked>, expected: readonly string[]]>([
  ["a candidate", (model) => induct(model, { candidate: [inRange, quotient] }), ["W366 is 7 \\div d"]],
  ["--safety", (model) => induct(model, { candidate: [inRange], safety: [quotient] }), ["W366 is 7 \\div d"]],
  ["a candidate that never has it", (model) => induct(model, { candidate: [inRange, "I!Share(a + 3) > 0"] }), []],
  [
    "a counterexample to induction alone",
    (model) => induct(model, { candidate: [inRange, "b = -2 => I!Share(b) > 0 \\/ a # 0"] }),
    ["W366 is 7 \\div d"],
  ],
  ["a witness", (model) => check(model, { workers, witnesses: [quotient] }), ["W366 may 7 \\div d"]],
  ["a witness of prove", (model) => prove(model, { workers, witnesses: [quotient] }), ["W366 may 7 \\div d"]],
])("a division in %s counts", async (_, run, expected) => {
  expect(disputesOf(await run(await countdown("y")))).toEqual(expected);
});

test.each([
  ["b \\in {-4, 2, 3}", ["W366 is 7 \\div d"]],
  ["b \\in {2, 3}", []],
])("a proof counts the unreachable states of its candidate: %s", async (lemma, expected) => {
  const model = await countdown("IF y = 0 THEN 2 ELSE IF Share(y) < 0 THEN -4 ELSE 3");
  const answer = await induct(model, { candidate: [inRange, `b = 0 \\/ ${lemma}`] });
  expect([answer.verdict.kind, disputesOf(answer)]).toEqual(["proved", expected]);
});

test("a witness keeps the warning about an operator that Next uses safely", async () => {
  const answer = await check(await countdown("Share(n + 3)"), { workers, witnesses: [quotient] });
  expect(disputesOf(answer)).toEqual(["W366 may 7 \\div d"]);
});

test("a division in an invariant counts", async () => {
  const answer = await explore(await countdown("0", "7 \\div (a - 3) < 0"), { workers });
  expect(disputesOf(answer)).toEqual(["W366 is 7 \\div (a - 3)"]);
});

test.each([
  ["x' = x", "P == <>(7 \\div x = -3)", "PROPERTY P"],
  ["x' = (-3 :> 1)[7 \\div x]", "", ""],
  ["x' = x", "P == 7 \\div (-2) = -4", "POSTCONDITION P"],
  ["x' = x", "P == 7 \\div x = -4", "_POSSIBLE P"],
])("the warning stays where the value causes the verdict: %s %s", async (next, definition, config) => {
  const spec = module("M", "EXTENDS Integers, TLC", "VARIABLE x", "Init == x = -2", `Next == ${next}`, definition);
  const model = await readModel(
    { spec: "M.tla" },
    memoryHost({ "M.tla": spec, "M.cfg": `INIT Init NEXT Next ${config}` }),
  );
  for (const command of [explore, check])
    expect(disputesOf(await command(model, { workers }))).toEqual([expect.stringMatching(/^W366 /)]);
});

test.each(["check", "simulate"])("talus apalache %s warns, and keeps its verdict", async (command) => {
  const spec = (start: number) => ({
    "S.tla": module("S", "EXTENDS Integers", "VARIABLES d, y", `Init == d = ${start} /\\ y = 0`).replace(
      "====",
      "Next == y' = 100 \\div d /\\ d' = d - 1\nInv == y # -33\n====",
    ),
  });
  const run = (start: number) => talus.run(["apalache", command, "--inv=Inv", "--length=2", "S.tla"], spec(start));
  expect(await run(-3)).toMatchObject({ code: 0, stdout: expect.stringMatching(/W366: .* is negative.*\n.*S.tla:5/) });
  expect(await run(3)).toMatchObject({ code: 0, stdout: expect.not.stringContaining("W366") });
});

describe.runIf(hasQuint)("Quint", () => {
  const spec = `module m {
  type Colour = Red | Green
  pure val ONE = 1
  var n: int
  var y: int
  action init = all { n' = 2, y' = 0 }
  action down(e) = all { n > -1, n' = n - 1, y' = e }
  action dividend = down((n - 1) / 2)
  action remainder = down((n - 1) % 2)
  action divisor = down(7 / (n - 3))
  action positive = down((n + 1) / 2 + (3 - n) % 2)
  action repeated = down(Map(n -> 1, ONE -> 2, 7 -> 3).get(1))
  action sameValue = down(Map(n -> 2, ONE -> 2).get(1))
  action distinct = down(Map(n -> 1, 7 -> 2).get(7) + Map(Red -> 1, Green -> 2).get(Red) + Map(1 -> 1).put(n, 2).get(1))
  action step = positive
  val inv = y < 9
  val ind = n.in((-1).to(2)) and y.in(0.to(3)) and (n - 9) % 2 >= 0
}`;

  test.each([
    ["dividend", ["W292 is (n - 1) / 2"]],
    ["remainder", ["W292 is (n - 1) % 2"]],
    ["divisor", ["W292 is 7 / (n - 3)"]],
    ["positive", []],
    ["repeated", ["W367 is Map(n -> 1, ONE -> 2, 7 -> 3)"]],
    ["sameValue", []],
    ["distinct", []],
  ])("%s warns of %j", async (next, expected) => {
    const model = await readModel({ spec: join(temporaryFolder({ "m.qnt": spec }), "m.qnt"), next });
    for (const run of commands) expect(disputesOf(await run(model))).toEqual(expected);
  });

  test.each([
    "--backend veil --inductive-invariant ind",
    "--backend veil --inductive-invariant y.in(0.to(9)) --invariant ind",
  ])("quint verify %s warns", async (flags) => {
    expect((await talus.run(`quint verify m.qnt ${flags}`.split(" "), { "m.qnt": spec })).stderr).toContain("W292");
  });

  test("quint verify --search-observations warns", async () => {
    const files = { "m.qnt": spec.replace("val inv", "observation odd = (n - 9) % 2 == 1\n  val inv") };
    const line = "quint verify m.qnt --invariant inv --max-steps 3 --search-observations";
    expect((await talus.run(line.split(" "), files)).stderr).toContain("W292");
  });

  test.each(["apalache", "tlc"])("quint verify --backend %s warns, and keeps its verdict", async (backend) => {
    const line = `quint verify m.qnt --invariant inv --max-steps 3 --backend ${backend} --step`.split(" ");
    const run = (step: string) => talus.run([...line, step], { "m.qnt": spec });
    expect(await run("divisor")).toMatchObject({ code: 0, stderr: expect.stringContaining("W292") });
    expect(await run("positive")).toMatchObject({ code: 0, stderr: "" });
  });
});
