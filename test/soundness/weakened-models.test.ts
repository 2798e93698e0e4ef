// `talus test` fails a model that checks less than its entry records, whichever engine checks it.
import { describe, expect, test } from "vitest";
import type { EngineName } from "../../src/commands/answer/index.ts";
import { check, explore, memoryHost, type Model, readModel } from "../../src/index.ts";
import { runRow } from "../../src/commands/runner/run-alone.ts";
import { strategies } from "../../src/commands/portfolio/strategies.ts";
import { checkedLines } from "../../src/commands/suite/checked-lines.ts";
import { differences } from "../../src/commands/suite/differences.ts";
import type { Expectation } from "../../src/commands/suite/expectation.ts";
import type { Found } from "../../src/commands/suite/found.ts";
import { foundOf, withSize } from "../../src/commands/suite/found-of.ts";
import { expectationOf } from "../../src/commands/suite/record.ts";
import { warningsOf } from "../../src/commands/suite/warnings-of.ts";

const small = String.raw`---- MODULE M ----
EXTENDS Naturals, TLC
VARIABLE x
Size == 9
Init == x \in 0..1
Step == Assert(x >= 0, "negative") /\ x' = (x + 1) % Size
Next == Step
Spec == Init /\ [][Next]_x /\ WF_x(x' = (x + 1) % Size)
Below(n) == x < n
Few == Below(50000)
Safe == x < 90000
Back == []<>(x = 0)
====`;
// `large` has more states than `talus test` counts, so its entry records the definitions that bound it
const large = small.replace("Size == 9", "Size == 80000");
const safety = "INIT Init NEXT Next INVARIANT Safe CONSTRAINT Few";
const liveness = "SPECIFICATION Spec PROPERTY Back";

const modelOf = (spec: string, config: string): Promise<Model> =>
  readModel({ spec: "M.tla" }, memoryHost({ "M.tla": spec, "M.cfg": config }));

/** Checks the model with one engine, and returns what `talus test` would compare with its entry. */
async function run(engine: EngineName, spec: string, config = safety): Promise<Found> {
  const answer = await runRow(strategies[engine], await modelOf(spec, config), { workers: 1, walks: 2, length: 3 });
  return withSize(foundOf(answer), answer);
}

/** The entry of talus.json that records this result. */
const entryOf = (found: Found): Expectation => ({ ...expectationOf(found), partial: true });
const withoutSize = (entry: Expectation): Expectation => ({ ...entry, reachable: undefined, bounds: undefined });
/** The differences that make `talus test` fail; empty if the model passes. */
const messages = (entry: Expectation, found: Found): string =>
  differences(entry, found)
    .map(({ message }) => message)
    .join("\n");

describe.each<EngineName>(["explore", "bounded", "proof", "walks"])("%s", (engine) => {
  // Columns: the old and the new text of the spec, and a pattern for the differences.
  test.each<[string, string, RegExp]>([
    ["Size == 9", "Size == 12", /^$/],
    ["Size == 9", "Size == 2", /fewer states .*: 2, previously 9/],
    ["% Size", "% 5", /fewer states .*: 5, previously 9/],
    ["Below(50000)", "Below(6)", /fewer states .*: 6, previously 9/],
    ["0..1", "1..0", /vacuously: no initial state$/m],
    ["Below(50000)", "Below(0)", /vacuously: no initial state within the constraints/],
  ])("%s becomes %s", async (from, to, expected) => {
    const found = await run(engine, small.replace(from, to));
    expect(messages(entryOf(await run(engine, small)), found)).toMatch(expected);
    expect(messages(entryOf(found), found)).toBe("");
  });

  test("without states, no expected action is taken", async () => {
    const found = await run(engine, small.replace("0..1", "1..0"));
    expect(messages({ actions: ["Step"] }, found)).toBe("the action Step is no longer taken");
  });
});

const ring = small.replace("Size == 9", "Size == 3");
const withFairness = (conjunct: string): string => ring.replace("[][Next]_x", `[][Next]_x /\\ ${conjunct}`);

test.each<EngineName>(["explore", "bounded", "proof"])("%s: fairness becomes unsatisfiable", async (engine) => {
  const entry = withoutSize(entryOf(await run(engine, ring, liveness)));
  const found = await run(engine, withFairness("WF_x(x' = 7)"), liveness);
  expect(messages(entry, found)).toBe("the model holds vacuously: no fair behaviour");
});

const unfair = ["no behaviour is fair: Back could not be violated"];
test.each([
  ["WF_x(x' = 7)", unfair],
  ["SF_x(x = 1 /\\ x' = 0)", unfair],
  ["<>(x = 7)", unfair],
  ["WF_x(x = 1 /\\ x' = 0)", []],
])("explore and check under %s warn %j", async (conjunct, expected) => {
  const model = await modelOf(withFairness(conjunct), liveness);
  for (const { warnings } of [await explore(model), await check(model, { engines: ["explore"] })])
    expect(warnings.filter(({ code }) => code === "W606").map(({ message }) => message)).toEqual(expected);
});

test("the hint of W606 mentions no constraint if the model has none", async () => {
  const { warnings } = await explore(await modelOf(withFairness("WF_x(x' = 7)"), liveness));
  expect(warnings.find(({ code }) => code === "W606")?.hint).not.toContain("constraint");
});

// Columns: the old and the new text of the spec, and the differences. An edit that changes no value gives none.
test.each([
  ["Size == 80000", "Size == 40000", "changed: Size == 40000, previously Size == 80000"],
  ["Below(50000)", "Below(20000)", "changed: Few == Below(20000), previously Few == Below(50000)"],
  ["x < n", "2 * x < n", "changed: Below == 2 * x < n, previously Below == x < n"],
  ["0..1", "{0}", "fewer states are reachable within 9,998 steps: 9,999, previously 10,000"],
  ["x < n", "x (* strictly *) <  \\* below\n  n", ""],
  ["Size == 80000", "Size == 8 * 10000", ""],
])("too many states to count: %s becomes %s", async (from, to, expected) => {
  expect(messages(entryOf(await run("bounded", large)), await run("bounded", large.replace(from, to)))).toBe(expected);
});

test.each([
  ["[]<>TRUE", true],
  ["[][TRUE]_x", true],
  ["[][x' > x]_Size", true],
  ["TRUE \\/ x = 0", true],
  ["Size > 9 => x = 0", true],
  ["(x = 0 /\\ FALSE) ~> x = 1", true],
  ["x = 1 ~> x = 1", true],
  ["Safe \\/ ~Safe", true],
  ["\\A i \\in 1..0 : <>(x = i)", true],
  ["\\E i \\in 1..2 : x + i = x + i", true],
  ["LET P(i) == x = i \\/ TRUE IN []P(1)", true],
  ["IF Size = 9 THEN TRUE ELSE Safe", true],
  ["IF Size = 8 THEN TRUE ELSE Safe", false],
  ["TRUE /\\ x = 0", false],
  ["TRUE ~> x = 0", false],
  ["[]<><<TRUE>>_x", false],
  ["[][FALSE]_x", false],
  ["\\E i \\in 1..x : TRUE", false],
  ["\\A i \\in 1..x : FALSE", false],
  ["\\A i, j \\in 1..x : i = j", false],
])("%s is always TRUE: %s", async (formula, isTrue) => {
  const lines = checkedLines(await modelOf(small.replace("[]<>(x = 0)", formula), liveness));
  expect(lines.map(({ text }) => text)).toContain(`PROPERTY Back${isTrue ? " (always TRUE)" : ""}`);
});

// Columns: the case, the spec, a change to its recorded entry, and the codes of the warnings: a vacuous pass (W741), no
// recorded size (W742), or a field that was not measured (W743).
test.each<[string, string, (entry: Expectation) => Expectation, readonly string[]]>([
  ["a full entry", large, (entry) => entry, []],
  ["no entry and no states", small.replace("0..1", "1..0"), () => ({}), ["W741"]],
  ["an entry without a size", small, withoutSize, ["W742"]],
  ["states that the engine does not count", large, () => ({ states: 50000 }), ["W743"]],
])("warnings of a model that passes with %s", async (_, spec, change, codes) => {
  const found = await run("bounded", spec);
  const expected = change(entryOf(found));
  expect(messages(expected, found)).toBe("");
  const warnings = warningsOf({ config: "M.cfg", spec: "M.tla", expected, span: null, seconds: null }, found);
  expect(warnings.map(({ code }) => code)).toEqual(codes);
});
