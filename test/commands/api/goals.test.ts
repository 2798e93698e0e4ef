// A pass says what it has exercised: its premises, its actions and _POSSIBLE.
import { expect, test } from "vitest";
import { type Checked, exitCodeOf } from "../../../src/commands/answer/index.ts";
import { check, dfs, explore, prove, tests } from "../../../src/commands/api/index.ts";
import { toJson, toText } from "../../../src/commands/report/index.ts";
import { workwatch } from "../../../src/runtime/index.ts";
import { withTuning } from "../../override-tuning.ts";
import { modelOfLines } from "../../soundness/model-of-lines.ts";

const inner = `---- MODULE Inner ----
EXTENDS Naturals
CONSTANT Limit
VARIABLE v
LOCAL Over == v > Limit
Safe == Over => v > 0
====`;

const counter = (lines: readonly string[], config: string, last = 5) =>
  modelOfLines(
    [
      "VARIABLE x",
      `Init == x = 0  Up == x < ${last} /\\ x' = x + 1  Back == x = ${last} /\\ x' = 0`,
      "Next == Up \\/ Back  Spec == Init /\\ [][Next]_x /\\ WF_x(Next)",
      "I(n) == INSTANCE Inner WITH v <- x, Limit <- n",
      "Implies(a, b) == a => b  Low == x < 3  Slow == x' < 3  Parity == x % 2  Reset == x' = 0",
      ...lines,
    ],
    `SPECIFICATION Spec ${config}`,
    { "Inner.tla": inner },
  );

/** Returns the code of each diagnostic about goals, with the text that it marks. */
const marks = ({ warnings, model }: Checked) =>
  warnings
    .filter(({ code }) => /^[WN]61[2-5]$/.test(code))
    .map(({ code, span }) => `${code} ${model.sources.get(span.file)?.slice(span.start, span.end)}`);

test.each<[string, string, readonly string[]]>([
  ["x = 9 => x > 0", "INVARIANT P", ["x = 9"]],
  ["x = 5 => x > 0", "INVARIANT P", []],
  ["x = 9 => FALSE", "INVARIANT P", []],
  ["(x = 1 => x > 0) /\\ (x = 8 => x > 0)", "INVARIANT P", ["x = 8"]],
  ["x > 3 => (x < 2 => x > 0)", "INVARIANT P", ["x < 2"]],
  ["x = 9 => (x = 8 => x > 0)", "INVARIANT P", ["x = 9"]],
  ["x > 0 => (x > 0 /\\ (x = 8 => x > 0))", "INVARIANT P", []],
  ["\\A n \\in {1, 9} : x = n => x > 0", "INVARIANT P", []],
  ["\\A n \\in 7..x : n > 0", "INVARIANT P", ["7..x"]],
  ["~\\E n \\in 7..x : n = 0", "INVARIANT P", ["7..x"]],
  ["\\A n \\in 0..x : \\A m \\in 7..n : m > 0", "INVARIANT P", ["7..n"]],
  ["\\A n \\in 7..x : FALSE", "INVARIANT P", []],
  ["Implies(x > 0, Implies(x = 9, x > 0))", "INVARIANT P", ["x = 9"]],
  ["I(9)!Safe /\\ I(2)!Safe", "INVARIANT P", ["Over"]],
  ["Low => x >= 0  Never == x < 0", "INVARIANT P CONSTANT Low <- Never", ["Low"]],
  ["x = 3 => x > 0", "INVARIANT P CONSTRAINT Low", []],
  ["x = 4 => x > 0", "INVARIANT P CONSTRAINT Low", ["x = 4"]],
  ["x = 4 => x > 0", "INVARIANT P VIEW Parity", []],
  ["[][x' = x + 2 => x > 0]_x", "PROPERTY P", ["x' = x + 2"]],
  ["[][x = 1 => x' > 0]_(x > 3)", "PROPERTY P", []],
  ["x = 9 ~> x = 0", "PROPERTY P", ["x = 9"]],
  ["x = 3 ~> x = 0", "PROPERTY P", []],
  ["x = 3 ~> x = 0", "PROPERTY P CONSTRAINT Low CONSTANT Back <- Reset", ["x = 3"]],
  ["x = 3 ~> x = 0", "PROPERTY P ACTION_CONSTRAINT Slow CONSTANT Back <- Reset", ["x = 3"]],
  ["x = 1 => <>(x = 2)", "PROPERTY P", ["x = 1"]],
  ["[](x = 1 => [](x = 2 => x > 0))", "PROPERTY P", []],
])("the premises of %s, with %s", async (formula, config, expected) => {
  const answer = await explore(counter([`P == ${formula}`], config), { workers: 1 });
  expect([exitCodeOf(answer), marks(answer)]).toEqual([0, expected.map((text) => `W612 ${text}`)]);
});

test("a proof excludes a premise and an action in an infinite state space", async () => {
  const lines = ["VARIABLE x", "Init == x = 0", "Up == x' = x + 1", "Odd == x < 0 /\\ x' = x", "Next == Up \\/ Odd"];
  const answer = await prove(modelOfLines([...lines, "P == x < -3 => x < 0"], "INIT Init NEXT Next INVARIANT P"));
  expect(marks(answer)).toEqual(["W612 x < -3"]);
  expect(answer.details.untaken).toMatchObject([{ name: "Odd", steps: null }]);
});

test("a long search is repeated for a premise only if it has no VIEW", async () => {
  const allRunsAreLong = { "goals.complete.maxWithView": 0, "goals.min.search": 0.003, "goals.min.engine": 0.005 };
  const marksWith = async (config: string) => {
    const model = counter(["P == x = 20001 => x > 0", "V == x"], `INVARIANT P ${config}`, 20000);
    return marks(await withTuning(allRunsAreLong, () => explore(model, { workers: 1 })));
  };
  expect([await marksWith(""), await marksWith("VIEW V")]).toEqual([["W612 x = 20001"], ["N614 x = 20001"]]);
});

test("after a short complete search, walks are brief unless a reduction makes its repetition costly", async () => {
  const workWith = async (config: string): Promise<number> => {
    const model = counter(["P == x < 0 => x > 0  Whole == x"], `INVARIANT P ${config}`, 5000);
    const worked = workwatch();
    const answer = await withTuning({ "goals.minWalks": 3000 }, () => explore(model, { workers: 1 }));
    expect(marks(answer)).toEqual(["W612 x < 0"]);
    return worked();
  };
  expect(await workWith("")).toBeLessThan((await workWith("VIEW Whole")) / 2);
});

test("the engine decides premises beyond the reach of walks", async () => {
  const model = counter(["P == x = 19999 => x > 0", "Q == x = 20001 => x > 0"], "INVARIANTS P Q", 20000);
  const { details } = await explore(model, { workers: 1 });
  expect(details.goals).toMatchObject([{ status: "reached", depth: 19999 }, { status: "unreachable" }]);
});

test.each([
  [3, ["W613 x = 4"]],
  [4, []],
])("a bounded search of %i steps names the properties that it has not exercised", async (length, expected) => {
  const answer = await check(counter(["P == x = 4 => x > 0"], "INVARIANT P"), { engines: ["bounded"], length });
  expect([exitCodeOf(answer), marks(answer)]).toEqual([0, expected]);
});

test("the search for premises prints nothing", async () => {
  const notes: string[] = [];
  const model = counter(["P == (PrintT(x) /\\ x = 9) => x > 0"], "INVARIANT P");
  const answer = await explore(model, { workers: 1, onNote: (note) => notes.push(note) });
  expect([notes.join(""), marks(answer).length]).toEqual(["012345", 1]);
});

test("coverage lists every premise and action, also beside a violation", async () => {
  const model = counter(["P == x > 1 => (x > 0 /\\ (x = 8 => x > 0))"], "INVARIANTS P Low");
  const answer = await check(model, { engines: ["explore"], workers: 1, coverage: true, keepGoing: true });
  expect(toJson(answer).goals).toMatchObject([
    { kind: "premise", name: "P", text: "x > 1", status: "reached", depth: 2 },
    { kind: "premise", name: "P", text: "x = 8", status: "unreachable" },
    { kind: "action", name: "Up", depth: 1 },
    { kind: "action", name: "Back", depth: 6 },
  ]);
  expect(toText(answer, { color: false, width: 100, coverage: true })).toMatch(/unreachable +Spec.tla:8 +P: x = 8\n/);
});

test.each([
  ["x = 4", "", 0, 4],
  ["x' = 0", "", 0, 6],
  ["x = 4", "VIEW Parity", 0, 4],
  ["x = 9", "VIEW Parity", 10, "unreachable"],
  ["x = 3", "CONSTRAINT Low", 10, "unreachable"],
  ["x = 3", "ACTION_CONSTRAINT Slow", 10, "unreachable"],
])("_POSSIBLE %s %s gets the answer of a witness", async (formula, config, code, outcome) => {
  for (const command of [explore, prove]) {
    const answer = await command(counter([`P == ${formula}`], `_POSSIBLE P ${config}`), { workers: 1 });
    const outcomes = answer.details.witnesses?.map((w) =>
      w.status === "reached" ? w.trace.states.length - 1 : w.status,
    );
    expect([exitCodeOf(answer), outcomes]).toEqual([code, [outcome]]);
  }
});

test.each([
  ["x = 5", "CONSTRAINT Low", ["W615 Low"]],
  ["Back", "ACTION_CONSTRAINT Slow", ["W615 Slow"]],
  ["x = 9", "CONSTRAINT Low", []],
])("the witness %s names the constraint that hides it", async (witness, config, expected) => {
  const answer = await check(counter([], config), { engines: ["explore"], workers: 1, witnesses: [witness] });
  expect([exitCodeOf(answer), marks(answer)]).toEqual([10, expected]);
});

test("a failed Assert in an invariant affects only that invariant", async () => {
  const model = counter(['A == Assert(x < 1, "a")', 'B == Assert(x < 2, "b")', "C == x < 9"], "INVARIANTS A B C Low");
  const answer = await check(model, { engines: ["explore"], workers: 1, keepGoing: true });
  const statuses = answer.obligations?.map(({ result }) => result.status);
  expect(statuses).toEqual(["unchecked", "unchecked", "proved", "violated", "proved"]);
  expect(toJson(answer).counterexamples).toHaveLength(3);
});

test.each([
  ["Low C", true],
  ["Low", false],
])("an error among the invariants %s names --keep-going: %s", async (names, isNamed) => {
  const answer = await check(counter(["C == x < 9"], `INVARIANTS ${names}`), { engines: ["explore"], workers: 1 });
  expect(toText(answer, { color: false, width: 100 }).includes("--keep-going")).toBe(isNamed);
});

test("test generation covers an action beyond its limit of states", async () => {
  const answer = await tests(counter([], "", 40), { states: 10 });
  expect(answer).toMatchObject({
    report: { missing: [], cut: null, behaviours: [{ trace: { states: { length: 42 } } }] },
  });
});

test.each([explore, dfs, check])("an action that is taken only under a guard is not called dead (%#)", async (run) => {
  const lines = ["VARIABLE x", "Init == x = 0", "At(n) == x = n /\\ x' = 0", "Next == At(7) \\/ (x < 1 /\\ At(0))"];
  const { warnings } = await run(modelOfLines(lines, "INIT Init NEXT Next"), {
    workers: 1,
    findVacuous: run === explore,
  });
  expect(warnings.map(({ code }) => code)).toEqual(["W310"]);
});

test.each([
  ["never taken", "Never \\/ \\E n \\in {1, 2} : Late(n)", ["2 actions: Never, Late cannot be taken within 4 steps"]],
  ["taken in the last step only", "Last", []],
  ["without a name", "(x > 9 /\\ x' = 0 /\\ y' = y)", []],
])(
  "the bounded search decides the actions that are %s, where no search can enumerate Next",
  async (_, more, expected) => {
    const lines = [
      "VARIABLES x, y  Init == x = 0 /\\ y = 0",
      "Up == x' = x + 1 /\\ y' \\in Nat",
      "Never == x > 7 /\\ x' = 0 /\\ y' = y  Late(n) == x = n /\\ y < 0 /\\ x' = 0 /\\ y' = 0",
      "Last == x = 3 /\\ y = 123456 /\\ x' = 9 /\\ y' = 1",
      `Next == Up \\/ ${more}`,
    ];
    const model = modelOfLines(lines, "INIT Init NEXT Next CHECK_DEADLOCK FALSE");
    const { warnings } = await check(model, { engines: ["bounded"], length: 4 });
    expect(warnings.filter(({ code }) => code === "W603").map(({ message }) => message)).toEqual(expected);
  },
);

test.each([
  ["x = 2", []],
  ["x = 3", ["W612 x = 3"]],
])("the premise %s of an action property also counts in a final state", async (premise, expected) => {
  const lines = ["VARIABLE x", "Init == x = 0  Next == x < 2 /\\ x' = x + 1", `P == [][${premise} => x' = x]_x`];
  const model = modelOfLines(lines, "INIT Init NEXT Next PROPERTY P CHECK_DEADLOCK FALSE");
  expect(marks(await explore(model, { workers: 1 }))).toEqual(expected);
});

test("a premise outside [] is said to be about the initial states", async () => {
  const { warnings } = await explore(counter(["P == x = 5 => [](x = 5)"], "PROPERTY P"), { workers: 1 });
  expect(warnings.map(({ message }) => message)).toEqual([expect.stringContaining("only about the initial states")]);
});

test("a proof counts an action whose steps an ACTION_CONSTRAINT cuts off", async () => {
  const lines = ["VARIABLE x", "Init == x = 0", "Up == x < 3 /\\ x' = x + 1  Cut == x = 3 /\\ x' = 4"];
  const more = ["Dead == x = 4 /\\ x' = 5  Next == Up \\/ Cut \\/ Dead  Low == x' < 4  P == x < 9"];
  const config = "INIT Init NEXT Next INVARIANT P ACTION_CONSTRAINT Low";
  const { details } = await prove(modelOfLines([...lines, ...more], config), { workers: 1 });
  expect(details.untaken).toMatchObject([{ name: "Dead", steps: null }]);
});
