// Neither an undefined expression elsewhere, nor a crash of the advice, nor the user's focus changes a verdict.
import { afterEach, expect, test, vi } from "vitest";
import { exitCodeOf } from "../../../src/commands/answer/index.ts";
import { induct, type InductOptions } from "../../../src/commands/api/induct.ts";
import { Decision } from "../../../src/commands/induct/decide-induction.ts";
import { toText } from "../../../src/commands/report/index.ts";
import { modelOfLines } from "../../soundness/model-of-lines.ts";

afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllEnvs();
});

/** Checks `Inv` for the spec in `text`, whose lines are separated by semicolons. */
async function run(text: string, config = "", more: Partial<InductOptions> = {}) {
  const model = modelOfLines(text.split("; "), `INIT Init NEXT Next ${config}`);
  const answer = await induct(model, { candidate: ["Inv"], workers: 1, ...more });
  return {
    code: exitCodeOf(answer),
    text: toText(answer, { color: false, width: 200, ascii: true }),
    warnings: answer.warnings.map(({ code, message }) => `${code} ${message}`),
    induction: answer.details.induction,
  };
}

const queue = "VARIABLE q; Load == Len(q) < 2 /\\ q' = Append(q, 2); Types == q \\in Seq(1..2) /\\ Len(q) <= 2";
const starts = "Init == q = <<1>>; Next == Load; Starts == q # <<2>>; Inv == Types /\\ Starts";

test.each([
  [
    "an earlier disjunct of Next",
    `${queue}; Init == q = <<>>; Next == (Head(q) = 1 /\\ q' = Tail(q)) \\/ Load; Inv == Types /\\ Len(q) <= 1`,
    "",
    "Next",
  ],
  [
    "another branch of Init",
    "VARIABLE y; Init == \\E k \\in 0..3 : y = 6 \\div k; Next == y < 9 /\\ y' = y + 1; Inv == y \\in 0..9 /\\ y # 3",
    "",
    "Init",
  ],
  ["a CONSTRAINT", `${queue}; ${starts}; Bound == Head(q) < 3`, "CONSTRAINT Bound", "Bound"],
  ["an ACTION_CONSTRAINT", `${queue}; ${starts}; Bound == Head(q) <= Head(q')`, "ACTION_CONSTRAINT Bound", "Bound"],
])("an undefined expression in %s is one failure among the others", async (_, spec, config, subject) => {
  for (const length of [1, 2]) {
    const { code, text, warnings } = await run(spec, config, { length });
    expect([code, warnings]).toEqual([12, []]);
    expect(text).toMatch(new RegExp(`x ${subject} +cannot be evaluated`));
  }
});

test("a lemma gets a counterexample in which the constraint is defined, if there is one", async () => {
  const spec = `${queue}; Init == q = <<1>>; Next == Load; Ends == q = <<>> \\/ q[Len(q)] = 1; Inv == Types /\\ Ends`;
  const { text } = await run(`${spec}; Bound == Head(q) < 3`, "CONSTRAINT Bound");
  expect(text).toMatch(/x Ends .*broken by Load/);
});

// x stays even, and y reaches 3
const counters =
  "VARIABLES x, y; Init == x = 0 /\\ y = 0; Up == x < 6 /\\ x' = x + 2 /\\ y' = y; Down == x > 2 /\\ x' = x - 2 /\\ y' = y; " +
  "Tick == y < 3 /\\ y' = y + 1 /\\ x' = x; Next == Up \\/ Down \\/ Tick; Types == x \\in 0..8 /\\ y \\in 0..3";
const failing = `${counters}; NotThree == x # 3; Early == y < 3; Rest == x # 8 /\\ x # 7; Inv == Types /\\ NotThree /\\ Early /\\ Rest`;

test.each(["minimize", "decidePostponed", "findSupport"] as const)(
  "a crash in %s costs only that part",
  async (part) => {
    vi.stubEnv("TALUS_FAIL_ON_CONTRADICTION", undefined);
    vi.spyOn(Decision.prototype, part).mockRejectedValue(new Error("planted"));
    const { code, warnings, induction } = await run(failing);
    expect([code, warnings[0]]).toEqual([12, expect.stringMatching(/^W712 .*planted/)]);
    expect(induction?.lemmaTests).toHaveLength(3);
    expect((await run(`${counters}; Inv == Types`)).code).toBe(0);
  },
);

test("a refuted encoding withdraws the obligations that hold, and no counterexample", async () => {
  vi.stubEnv("TALUS_FAIL_ON_CONTRADICTION", undefined);
  const refusal = new Error("a counterexample of the symbolic engine does not replay: planted");
  vi.spyOn(Decision.prototype, "findSupport").mockRejectedValue(refusal);
  for (const [spec, code] of [
    [failing, 12],
    [`${counters}; Inv == Types`, 20],
  ] as const) {
    const found = await run(spec);
    expect([found.code, found.warnings]).toEqual([code, [expect.stringMatching(/^W717 /)]]);
    expect(found.induction?.obligations.filter(({ answer }) => answer === "holds")).toEqual([]);
  }
});

test.each<[Partial<InductOptions>, titles: readonly string[]]>([
  [{}, ["Early", "Inv /\\ Up => NotThree'"]],
  [{ focus: "NotThree" }, ["Inv /\\ Up => NotThree'"]],
  [{ focus: "NotThree", focusAction: "Down" }, ["Inv /\\ Down => NotThree'"]],
  [{ focusAction: "Down" }, ["Inv /\\ Down => NotThree'"]],
  [{ focus: "Rest" }, ["Inv /\\ Up => Rest.2'"]],
  [{ focus: "Early" }, ["Early", "Inv /\\ Tick => Early'"]],
])("with %j, the counterexamples are for %j", async (focus, titles) => {
  const { code, text, warnings } = await run(failing, "", focus);
  expect([code, warnings]).toEqual([12, []]);
  expect(text.match(/(?<=^Behaviour that violates |^Counterexample to induction for ).*/gm)).toEqual(titles);
  expect(text.match(/^ {2}x \S+ .*broken by/gm)).toHaveLength(3);
});

test("a focus may name a definition that the configuration overrides", async () => {
  const spec = failing.replace(
    "Inv == Types /\\ NotThree /\\ Early /\\ Rest",
    "Stub == TRUE; Inv == Types /\\ NotThree /\\ Stub",
  );
  const { text, warnings } = await run(spec, "CONSTANT Stub <- Rest", { focus: "Stub" });
  expect([warnings, /^Counterexample to induction for (.*)/m.exec(text)?.[1]]).toEqual([[], "Inv /\\ Up => Rest.2'"]);
});

test("the conjectures aim at the focus", async () => {
  const copies =
    "VARIABLES x, y, z; Init == x = 0 /\\ y = 0 /\\ z = 0; Up == x < 3 /\\ x' = x + 1 /\\ UNCHANGED <<y, z>>; " +
    "CopyY == y' = x /\\ UNCHANGED <<x, z>>; CopyZ == z' = x /\\ UNCHANGED <<x, y>>; Next == Up \\/ CopyY \\/ CopyZ; " +
    "Y == y <= 3; Z == z <= 3; Inv == x \\in 0..9 /\\ y \\in 0..9 /\\ z \\in 0..9 /\\ Y /\\ Z";
  expect((await run(copies)).text).toContain("sufficient: with it, CopyY preserves Y");
  expect((await run(copies, "", { focus: "Z" })).text).toContain("sufficient: with it, CopyZ preserves Z");
  expect((await run(copies, "", { advice: "none" })).text).not.toContain("Conjectures");
});

test.each<[Partial<InductOptions>, string]>([
  [
    { focus: "Nope" },
    "'Nope' names no conjunct of the candidate or of a safety property; choose from NotThree, Early, Rest.2",
  ],
  [{ focus: "Types" }, "'Types' does not fail; choose from NotThree, Early, Rest.2"],
  [{ focus: "NotThree", focusAction: "Tick" }, "'NotThree' under 'Tick' does not fail; choose from Up, Down"],
  [{ focusAction: "Jump" }, "'Jump' names no action of an obligation; choose from Up, Down, Tick"],
])("the focus %j gets a warning, and the usual answer", async (focus, message) => {
  const { code, text, warnings } = await run(failing, "", focus);
  expect([code, warnings, text]).toEqual([12, [`W767 the focus ${message}`], (await run(failing)).text]);
});

test("without advice, a failure has its rows and one counterexample", async () => {
  const { code, text } = await run(failing, "", { advice: "none", focus: "NotThree" });
  expect([code, text]).toEqual([
    12,
    expect.stringContaining("Counterexample to induction for Inv /\\ Up => NotThree'"),
  ]);
  expect(text).not.toMatch(/Conjectures|strengthen|may only be weak/);
});
