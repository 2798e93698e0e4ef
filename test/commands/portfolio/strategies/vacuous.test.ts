// Warnings about vacuous successes: dead actions, no initial state, or nothing to check.
import { expect, test } from "vitest";
import type { Checked } from "../../../../src/commands/answer/index.ts";
import { type Untaken, untakenByAll, untakenFindings } from "../../../../src/semantics/verdict/untaken.ts";
import type { Model } from "../../../../src/frontend/model/index.ts";
import { readModel } from "../../../../src/frontend/model/read-model.ts";
import { memoryHost } from "../../../../src/frontend/model/memory-host.ts";
import { boundedWithGoals as bounded } from "../../../../src/commands/api/bounded.ts";
import { bestOf } from "../../../../src/commands/portfolio/best-of.ts";
import { afterEvent, type Attempt, newAttempt } from "../../../../src/commands/portfolio/attempt.ts";
import { dfs, explore, induct, prove, simulate } from "../../../../src/commands/api/index.ts";

/** `key` alternates between 0 and 1, so Enter is never enabled. No state satisfies None. */
const base = [
  "EXTENDS Integers, TLC",
  "VARIABLES inside, key",
  "Init == inside = FALSE /\\ key = 0",
  "Turn == key' = 1 - key /\\ UNCHANGED inside",
  "Enter == key = 2 /\\ inside' = TRUE /\\ key' = 0",
  "Next == Turn \\/ Enter",
  "TypeOK == key \\in 0..2",
  "Mutex == inside => key = 0",
  "None == Init /\\ key = 1",
  "Never == key > 5",
];
const behaviour = "INIT Init\nNEXT Next\n";

function modelOf(config: string, lines: readonly string[] = base): Model {
  const text = ["---- MODULE M ----", ...lines, "====", ""].join("\n");
  return readModel({ spec: "M.tla" }, memoryHost({ "M.tla": text, "M.cfg": config }));
}

const engines: Readonly<Record<string, (model: Model) => Promise<Checked>>> = {
  bounded: (model) => bounded(model, { length: 3 }),
  explore,
  prove,
  dfs,
  simulate: (model) => simulate(model, { walks: 3, length: 5 }),
};
const neverEntered = "the action Enter cannot be taken in any reachable state";
const inEveryEngine = (warning: string): Readonly<Record<string, string>> =>
  Object.fromEntries(Object.keys(engines).map((engine) => [engine, warning]));

test.each<readonly [string, string, Readonly<Record<string, string>>]>([
  // Columns: the case, the configuration, and the warning of each engine.
  [
    "an action that is never possible",
    `${behaviour}INVARIANT TypeOK`,
    {
      ...inEveryEngine(`W603 ${neverEntered}`),
      simulate: "W608 the action Enter was not taken on any random walk",
    },
  ],
  [
    "no initial state",
    "INIT None\nNEXT Next\nINVARIANT Mutex",
    inEveryEngine("W601 no state satisfies the initial predicate, so there is no behaviour to check"),
  ],
])("%s, in every engine", async (_, config, expected) => {
  const model = modelOf(config);
  for (const [name, run] of Object.entries(engines)) {
    const { warnings, verdict } = await run(model);
    const reported = warnings.filter((d) => d.severity === "warning").map((d) => `${d.code} ${d.message}`);
    expect([name, reported]).toEqual([name, [expected[name]]]);
    if (reported[0].startsWith("W601")) expect(verdict).toMatchObject({ kind: "holds", depth: -1 });
  }
});

const nothingConfigured =
  "W310 no invariant or property is configured: only deadlocks and evaluation errors are reported";
test.each<readonly [string, readonly string[], readonly string[]]>([
  // Columns: the configuration, the spec, and the warnings.
  [behaviour, base, [`${nothingConfigured}; the spec defines TypeOK, Mutex, None, Never`]],
  [
    behaviour,
    [...base, "Calm == key < 2", "Spec == Init /\\ [][Next]_key", "THEOREM Spec => [](Calm /\\ Mutex)"],
    [`${nothingConfigured}; the spec defines Calm, Mutex, TypeOK, None, Never`],
  ],
  [
    `${behaviour}CHECK_DEADLOCK FALSE`,
    [...base.slice(0, 6), "SmallInv == 7", "OldInv(n) == key = n", "NextInv == key' = 1"],
    ["W310 no invariant or property is configured: only evaluation errors are reported"],
  ],
  [`${behaviour}INVARIANT TypeOK`, base, []],
  [`${behaviour}POSTCONDITION Fine`, [...base, "Fine == TRUE"], []],
  ["INIT Init\nNEXT Checks", [...base, 'Checks == Assert(key < 3, "large") /\\ Next'], []],
  ["", ["A == 1"], ["W311 nothing was checked: M has no variables, no behaviour spec and no assumptions"]],
  ["", ["ASSUME 1 < 2", "EXTENDS Naturals"].toReversed(), []],
])("nothing to check: %j", async (config, lines, expected) => {
  const { warnings } = await explore(modelOf(config, lines));
  const reported = warnings.filter(({ code }) => /^W31/.test(code) || code.startsWith("E"));
  expect(reported.map((d) => `${d.code} ${d.message}`)).toEqual(expected);
});

test("a missing invariant is not mentioned beside an error", async () => {
  const { verdict, warnings } = await explore(modelOf("INIT Init\nNEXT Enter"));
  expect([verdict.kind, warnings]).toEqual(["deadlock", []]);
});

/** An action that an engine has not taken within `steps` steps. Null stands for any number of steps. */
const action = (name: string, steps: Untaken["steps"]): Untaken => ({
  name,
  span: { file: "M.tla", start: name.charCodeAt(0), end: 99 },
  steps,
});

test.each<readonly [string, readonly (readonly Untaken[])[], readonly string[]]>([
  // Columns: the case, the untaken actions of each engine, and the warnings.
  ["no engine reports on actions", [], []],
  [
    "an action that one engine has taken is not dead",
    [[action("A", 10), action("B", 10)], [action("B", null)]],
    ["B cannot be taken in any reachable state"],
  ],
  ["one engine has taken all actions", [[action("A", 10)], []], []],
  [
    "the longest search counts",
    [[action("A", 3)], [action("A", 10)], [action("A", 0)]],
    ["A cannot be taken within 10 steps"],
  ],
  ["a search of 0 steps says nothing", [[action("A", 0)]], []],
  [
    "some never, some not yet",
    [[action("A", 1), action("B", null)]],
    ["A cannot be taken within 1 step", "B cannot be taken in any reachable state"],
  ],
])("dead actions from several engines are merged: %s", (_, lists, expected) => {
  const reported = untakenFindings(untakenByAll(lists)).map((d) => d.message.replace("the action ", ""));
  expect(reported).toEqual(expected);
});

/** Returns the warnings of `check` after the bounded and the explicit search have finished. */
async function mergedWarnings(config: string, lines: readonly string[]): Promise<readonly string[]> {
  const model = modelOf(config, lines);
  const ended = (["bounded", "explore"] as const).map(async (engine): Promise<Attempt> => {
    return afterEvent(newAttempt(engine), { kind: "answer", answer: await engines[engine](model) }, 1);
  });
  const { warnings } = bestOf(await Promise.all(ended), "timeout");
  return [...new Set(warnings.filter((d) => d.severity === "warning").map((d) => `${d.code} ${d.message}`))];
}

const counter = ["EXTENDS Integers", "VARIABLE n", "Init == n = 0", "Up == n < 6 /\\ n' = n + 1", "Inv == n < 9"];
/** A counter up to 6, with an action that resets it at `from`. */
const wrap = (from: number): readonly string[] => [...counter, `Wrap == n = ${from} /\\ n' = 0`, "Next == Up \\/ Wrap"];

test.each<readonly [string, readonly string[], readonly string[]]>([
  ["an action that only the explicit search takes is not reported", wrap(6), []],
  [
    "an action that no engine takes is reported once",
    [...wrap(7), "Stay == n = 6 /\\ UNCHANGED n", "Both == Next \\/ Stay"],
    ["W603 the action Wrap cannot be taken in any reachable state"],
  ],
])("%s", async (_, lines, expected) => {
  const next = lines.some((line) => line.startsWith("Both")) ? "Both" : "Next";
  expect(await mergedWarnings(`INIT Init\nNEXT ${next}\nINVARIANT Inv`, lines)).toEqual(expected);
});

test.each([
  // Columns: the initial predicate, and the warnings.
  ["Init", ["W603 the action Enter cannot be taken in any reachable state"]],
  ["None", ["W601 no state satisfies the initial predicate, so there is no behaviour to check"]],
])("a vacuous proof by induction, from %s", async (init, expectedWarnings) => {
  const candidate = ["inside \\in BOOLEAN", "key \\in {0, 1}"];
  const answer = await induct(modelOf(`INIT ${init}\nNEXT Next\n`), { candidate });
  expect(answer.verdict.kind).toBe("proved");
  expect(answer.warnings.filter((d) => d.severity === "warning").map((d) => `${d.code} ${d.message}`)).toEqual(
    expectedWarnings,
  );
});
