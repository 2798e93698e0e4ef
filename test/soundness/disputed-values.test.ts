// A TLA+ spec without a dialect gets a warning where other tools divide differently, and only if that occurs in what was
// checked.
import { expect, test } from "vitest";
import { check, dfs, explore, induct, memoryHost, type Model, prove, readModel, simulate } from "../../src/index.ts";
import type { Checked } from "../../src/commands/answer/index.ts";
import { module } from "../apps/cli/talus.ts";

/** Returns each such warning as its code, "is" or "may", and the text that it points to. */
const disputesOf = ({ warnings, model }: Checked) =>
  warnings
    .filter(({ code }) => ["W366", "W712"].includes(code))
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
