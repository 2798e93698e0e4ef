// Hints bring an error sooner, say what an edit has changed, and never change a result.
import { readFileSync } from "node:fs";
import Ajv2020 from "ajv/dist/2020.js";
import { describe, expect, test } from "vitest";
import { type Checked, isCounterexample } from "../../../src/commands/answer/index.ts";
import { hintsInMemory } from "../../../src/commands/api/hint-stores.ts";
import { check, type CheckOptions, simulate } from "../../../src/commands/api/index.ts";
import { toJson, toText } from "../../../src/commands/report/index.ts";
import { parseHints } from "../../../src/commands/stages/hints/parse-hints.ts";
import { withTuning } from "../../override-tuning.ts";
import { modelOfLines } from "../../soundness/model-of-lines.ts";

const seats = `CONSTANT Clerk
VARIABLES free, quoted, sold, open
vars == <<free, quoted, sold, open>>
Init == free = 1 /\\ quoted = {} /\\ sold = 0 /\\ open = FALSE
Quote(c) == free > 0 /\\ quoted' = quoted \\union {c} /\\ UNCHANGED <<free, sold, open>>
Sell(c) == c \\in quoted /\\ quoted' = quoted \\ {c} /\\ free' = free - 1 /\\ sold' = sold + 1 /\\ UNCHANGED open
Open == ~open /\\ open' = TRUE /\\ UNCHANGED <<free, quoted, sold>>
Next == Open \\/ \\E c \\in Clerk : Quote(c) \\/ Sell(c)
Safe == sold > 0 => free >= 0
Sum == free + sold = 1
Closed == ~open
Few == Cardinality(quoted) < 2`;
const base = "INIT Init NEXT Next CONSTANT Clerk = {a, b}";
const safe = `${base} CHECK_DEADLOCK FALSE INVARIANT Safe`;
const guarded = (guard: string): string => seats.replace("c \\in quoted", `c \\in quoted /\\ ${guard}`);

interface Version extends CheckOptions {
  readonly spec?: string;
  readonly config?: string;
  readonly files?: Record<string, string>;
}

/** Checks each version with the hints of the earlier ones, and returns the last answer. */
async function last(...versions: readonly Version[]): Promise<Checked> {
  const hints = hintsInMemory();
  const answers: Checked[] = [];
  for (const { spec = seats, config = safe, files, ...options } of versions)
    answers.push(
      await check(modelOfLines([spec], config, files), { engines: ["explore"], workers: 1, hints, ...options }),
    );
  return answers[answers.length - 1];
}

const outcome = ({ engine, verdict }: Checked) => [
  engine,
  verdict.kind,
  isCounterexample(verdict) && verdict.trace.states.length - 1,
];
const statuses = ({ obligations = [] }: Checked) => obligations.map(({ name, result }) => `${name} ${result.status}`);
const changesText = (answer: Checked) =>
  toText(answer, { color: false, width: 100, brief: true }).split("Changes since the last run")[1];

const behindInstance = (spec: string): Version => ({
  spec: "CONSTANT Clerk VARIABLES f, quoted, sold, open S == INSTANCE Seats WITH free <- f Init == S!Init Next == S!Next Safe == S!Safe",
  files: { "Seats.tla": `---- MODULE Seats ----\nEXTENDS Integers, FiniteSets\n${spec}\n====` },
});

describe("an old error is found again", () => {
  test.each<[string, Version, number]>([
    ["without an edit", {}, 4],
    ["within the bound", { length: 4 }, 4],
    ["with a renamed action", { spec: seats.replaceAll("Sell", "Book") }, 4],
    ["with reordered actions", { spec: seats.replace("Quote(c) \\/ Sell(c)", "Sell(c) \\/ Quote(c)") }, 4],
    ["with other model values", { config: safe.replace("a, b", "p, q") }, 4],
    ["behind an INSTANCE", behindInstance(seats), 4],
    ["after a detour", { spec: guarded("LET ok == open IN ok") }, 5],
  ])("%s", async (_, edited, steps) => {
    const answer = await last({}, edited);
    expect(outcome(answer)).toEqual(["hints", "violated", steps]);
    expect(toJson(answer)).toMatchObject({ shortest: false, replayed: true });
  });

  const cycle = "VARIABLE x Spec == x = 0 /\\ [][x' = (x + 1) % 3]_x /\\ WF_x(x' = (x + 1) % 3) Live == <>[](x = 1)";
  const wide = "VARIABLE x Init == x = 0 Next == \\E n \\in 1..1000000000 : x' = n Safe == x # 123456789";
  test.each<[string, Version, string]>([
    ["a deadlock", { config: base }, "deadlock"],
    ["an assertion", { spec: guarded('Assert(free > 0, "gone")') }, "assert"],
    ["a lasso", { spec: cycle, config: "SPECIFICATION Spec PROPERTY Live" }, "violated"],
    [
      "a solver's choice",
      { spec: wide, config: "INIT Init NEXT Next INVARIANT Safe", engines: ["bounded"] },
      "violated",
    ],
  ])("if it is %s", async (_, version, kind) => {
    const answer = await last(version, version);
    expect([answer.engine, answer.verdict.kind, answer.details.changes]).toEqual(["hints", kind, undefined]);
  });

  test("but not a lasso that fairness now excludes", async () => {
    const spec = "VARIABLE x Go == x < 2 /\\ x' = x + 1 Live == <>(x = 2) Spec == x = 0 /\\ [][Go]_x";
    const config = "SPECIFICATION Spec PROPERTY Live CHECK_DEADLOCK FALSE";
    expect(statuses(await last({ spec, config }, { spec: `${spec} /\\ WF_x(Go)`, config }))).toEqual(["Live proved"]);
  });
});

test.each<[string, Version, string]>([
  ["--length", { length: 3 }, "holds"],
  ["a constraint", { config: `${safe} CONSTRAINT Few` }, "holds"],
  ["a false assumption", { spec: `${seats} ASSUME Clerk = {}` }, "assumption"],
  ["a register", { spec: guarded("TLCSet(1, sold)") }, "violated"],
  ["a postcondition", { spec: `${seats} Post == TRUE`, config: `${safe} POSTCONDITION Post` }, "violated"],
])("hints give way to %s", async (_, edited, kind) => {
  const { engine, verdict } = await last({}, edited);
  expect([engine, verdict.kind]).toEqual(["explicit", kind]);
});

describe("the run goes on after a hit", () => {
  test("with keepGoing", async () => {
    const answer = await last({}, { config: `${safe} Sum Closed`, keepGoing: true });
    expect(statuses(answer)).toEqual(["Safe violated", "Sum proved", "Closed violated"]);
  });

  const tooShallow: Version = { config: `${safe} Sum`, engines: ["bounded"], length: 2, beyondLength: true };
  test("and keeps a hit that the engines miss", async () => {
    expect(statuses(await last({}, { ...tooShallow, keepGoing: true }))).toEqual(["Safe violated", "Sum holds"]);
    expect(outcome(await last({}, { ...tooShallow, maxErrors: 2 }))).toEqual(["hints", "violated", 4]);
  });

  test("with maxErrors", async () => {
    expect((await last({}, { engines: ["bounded"], maxErrors: 2 })).findings).toHaveLength(2);
  });
});

test("an old witness is found where the engine would not reach it", async () => {
  const first = { config: `${base} CHECK_DEADLOCK FALSE`, witnesses: ["sold = 2"] };
  const second: Version = { ...first, engines: ["bounded"], length: 2, beyondLength: true };
  const statusAfter = async (...versions: Version[]) =>
    (await withTuning({ "goals.witnesses.work": 0 }, () => last(...versions))).details.witnesses?.[0].status;
  expect([await statusAfter(second), await statusAfter(first, second)]).toEqual(["not reached", "reached"]);
});

test.each([1, 2])("the rare paths of %i threads violate a new invariant", async (workers) => {
  const hints = hintsInMemory();
  const passing = () => modelOfLines([seats], safe.replace("Safe", "Sum"));
  const first = await simulate(passing(), { hints, walks: 40, workers });
  expect(first.details.walks).toEqual((await simulate(passing(), { walks: 40, workers })).details.walks);
  expect(outcome(await simulate(modelOfLines([seats], safe), { hints, workers }))).toEqual(["hints", "violated", 4]);
});

describe("changes", () => {
  test.each([(spec: string): Version => ({ spec }), behindInstance])(
    "name the repaired check and the guard",
    async (layout) => {
      const answer = await last(layout(seats), layout(guarded("free # 0")));
      expect(changesText(answer)).toMatch(
        /Safe: proved \(was violated\).*blocked at the step to state 5:.*Sell\(.\).*free # 0/s,
      );
      expect(answer.details.changes?.lost).toEqual([]);
    },
  );

  test.each<[Version, RegExp]>([
    [{ config: `${safe} CONSTRAINT Few` }, /blocked at the step to state 3: Quote\(.\) leaves the constraint Few/],
    [{ spec: seats.replace(" \\/ Sell(c)", "") }, /blocked at the step to state 4: Sell\(.\) is no longer a step/],
    [
      { spec: `${seats} Shut(c) == sold > 5 /\\ UNCHANGED vars`, config: `${safe} CONSTANT Sell <- Shut` },
      /blocked at the step to state 4/,
    ],
  ])("name other obstacles: %#", async (edited, text) => {
    expect(changesText(await last({}, edited))).toMatch(text);
  });

  const moves = (guard: string, limit = 21): Version => ({
    spec: `VARIABLE x Init == x = 0 Safe == x # ${limit}
      Move == x = 0 /\\ \\E a, b \\in 1..2 : ${guard} /\\ x' = 10 * a + b`,
    config: "INIT Init NEXT Move INVARIANT Safe CHECK_DEADLOCK FALSE",
  });

  test("name a guard that blocks only the old choices", async () => {
    expect(changesText(await last(moves("TRUE"), moves("a <= b")))).toMatch(
      /blocked at the step to state 2:.*fails +2 <= 1/s,
    );
  });

  test("call no step blocked whose guard has another witness", async () => {
    const answer = await last(moves("(\\E w \\in 3..4 : w = 3 + x)"), moves("(\\E w \\in 3..4 : w = 4 + x)", 99));
    expect(answer.details.changes?.blocked).toEqual([]);
  });

  const counter = (next: string, bad: number, init = "x = 0"): Version => ({
    spec: `VARIABLE x Init == ${init} Inc == x < 2 /\\ x' = x + 1 Up == x < 2 /\\ x' = x + 1
      Next == ${next} Safe == x # ${bad}`,
    config: "INIT Init NEXT Next INVARIANT Safe CHECK_DEADLOCK FALSE",
  });
  const twoSteps = "(x = 0 /\\ x' = 1) \\/ (x = 1 /\\ x' = 2)";

  test.each([
    ["a new disjunct", twoSteps, `(x = 7 /\\ x' = 8) \\/ ${twoSteps}`],
    [
      "joined quantifiers",
      "\\E a \\in 1..2 : \\E b \\in 1..2 : a < b /\\ x' = b",
      "\\E a, b \\in 1..2 : a < b /\\ x' = b",
    ],
    ["a renaming", "Inc", "Up"],
  ])("call no step blocked after %s", async (_, before, after) => {
    expect((await last(counter(before, 2), counter(after, 99))).details.changes?.blocked).toEqual([]);
  });

  test.each<[string, (set: string) => Version, string]>([
    ["a quantifier", (set) => counter(`\\E a \\in ${set} : x' = a`, 2), "blocked at the step to state 2"],
    ["an assignment", (set) => counter(`x' \\in ${set}`, 2), "blocked at the step to state 2"],
    ["Init", (set) => counter("x' = -x", -2, `x \\in ${set}`), "its initial state: Init no longer allows it"],
  ])("name a choice that has left the set of %s", async (_, version, text) => {
    expect(changesText(await last(version("{1, 2}"), version("{1, 3}")))).toContain(text);
  });

  test("claim no repair after a search that ends before the old counterexample", async () => {
    expect((await last({}, { length: 3 })).details.changes).toBeUndefined();
    const deepEnough: Version = { spec: guarded("free > 0"), engines: ["bounded"], length: 4 };
    expect(changesText(await last({}, { length: 3 }, deepEnough))).toContain("(was violated)");
  });

  test("keep the scope of a result", async () => {
    const constrained = { spec: `${seats} None == quoted = {}`, config: `${safe} CONSTRAINT None` };
    expect(changesText(await last({}, constrained))).toContain("is now unreachable within the constraints.");
    expect(changesText(await last(constrained, {}))).toContain("violated (was proved within CONSTRAINT None)");
  });

  test("show a fix that disables the protocol", async () => {
    const options = { witnesses: ["sold = 1"], keepGoing: true };
    const answer = await last(options, { ...options, spec: guarded("free > 1") });
    expect(answer.details.changes?.lost).toEqual([
      { kind: "action", name: "Sell" },
      { kind: "premise", name: "Safe", text: "sold > 0" },
      { kind: "witness", name: "sold = 1" },
    ]);
    const schema = JSON.parse(readFileSync(new URL("../../../docs/report.schema.json", import.meta.url), "utf8"));
    const conforms = new Ajv2020({ allowUnionTypes: true }).compile(schema);
    const report = JSON.parse(JSON.stringify(toJson(answer)));
    expect([conforms(report), conforms.errors]).toEqual([true, null]);
    expect(report).toMatchObject({ changes: { checks: [{ now: "proved" }], blocked: [{ step: 3, guard: {} }] } });
  });

  test("claim no repair and no loss after a hit", async () => {
    const config = `${safe} Few`;
    const answer = await last({ config, keepGoing: true }, { config, spec: guarded("free > 1") });
    expect([answer.engine, answer.details.changes]).toMatchObject(["hints", { checks: [], lost: [] }]);
  });

  test("claim no loss after a bounded search", async () => {
    const answer = await last({}, { spec: guarded("open"), engines: ["bounded"], length: 1 });
    expect(answer.details.changes?.lost).toEqual([]);
  });

  test("are reported once, and survive a syntax error and a cancelled run", async () => {
    const fixed = { spec: guarded("free > 0") };
    expect((await last({}, fixed, fixed)).details.changes).toBeUndefined();
    const answer = await last({}, { spec: "oops ==" }, { ...fixed, signal: AbortSignal.abort() }, fixed);
    expect(answer.details.changes).toMatchObject({ checks: [{ before: "violated" }], blocked: [{ step: 4 }] });
  });

  test("show a regression, which the old trace finds", async () => {
    const answer = await last({}, { spec: guarded("free > 0") }, {});
    expect([answer.engine, changesText(answer).trim()]).toEqual(["hints", "Safe: violated (was proved)."]);
  });
});

describe("a Toolbox model, whose formulas get new names at each launch,", () => {
  const launched = (time: number, spec: string, formula: string, section = "INVARIANT"): Version => {
    const name = `${section === "INVARIANT" ? "inv" : "prop"}_${1700000000000 + time}000`;
    return {
      ...behindInstance(spec),
      spec: `CONSTANT Clerk VARIABLES free, quoted, sold, open INSTANCE Seats ${name} == ${formula}`,
      config: `${base} CHECK_DEADLOCK FALSE ${section} ${name}`,
    };
  };

  test("has its changes reported", async () => {
    const answer = await last(launched(1, seats, "sold < 2"), launched(2, guarded("free # 0"), "sold < 2"));
    expect(changesText(answer)).toMatch(
      /inv_\d+2000: proved \(was violated\).*inv_\d+2000 is blocked at the step to state 5/s,
    );
  });

  test("keeps its lasso", async () => {
    const versions = [1, 2].map((time) => launched(time, seats, "open ~> sold = 1", "PROPERTY"));
    expect((await last(...versions)).engine).toBe("hints");
  });
});

test("the engine that won the last run leads the next one", async () => {
  const hints = hintsInMemory();
  const run = async (safe: string): Promise<readonly (string | undefined)[]> => {
    const leaders: string[] = [];
    await last({
      spec: `VARIABLE x Init == x = 0 Next == x' = x + 1 Safe == ${safe}`,
      config: "INIT Init NEXT Next INVARIANT Safe",
      engines: ["walks", "proof"],
      hints,
      onProgress: ({ plan }) => plan && leaders.push(plan.leader),
    });
    return [leaders[0], parseHints(hints.read() ?? "").winner];
  };
  expect(await run("x >= 0")).toEqual(["walks", "proof"]);
  expect((await run("x < 1"))[1]).toBe("proof");
  expect(await run("x >= -1")).toEqual(["proof", "proof"]);
});

test("the store does not grow with the number of runs", async () => {
  const hints = hintsInMemory();
  const renamed = (i: number): Version => ({ hints, spec: seats.replaceAll("Sell", `Sell${i}`) });
  await withTuning({ "hints.maxTraces": 3, "hints.maxResults": 4 }, () => last(...[1, 2, 3, 4, 5, 6].map(renamed)));
  const { traces, reached } = parseHints(hints.read() ?? "");
  expect([traces.length, reached.length]).toEqual([3, 4]);
});
