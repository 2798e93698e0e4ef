// `talus test` notices when a change makes a model check less than its recorded expectation.
import { expect, test } from "vitest";
import { memoryHost } from "../../../src/frontend/model/memory-host.ts";
import { readModel } from "../../../src/frontend/model/read-model.ts";
import { bounded, explore } from "../portfolio/alone.ts";
import { differences } from "../../../src/commands/suite/differences.ts";
import type { Found } from "../../../src/commands/suite/found.ts";
import { foundOf } from "../../../src/commands/suite/found-of.ts";
import { expectationOf } from "../../../src/commands/suite/record.ts";

const spec = `---- MODULE Lock ----
EXTENDS Naturals
CONSTANTS Clients, Most
VARIABLES owner, taken
vars == <<owner, taken>>
Three == 3
Init == owner = "none" /\\ taken = 0
Take(c) == owner = "none" /\\ taken < Most /\\ owner' = c /\\ taken' = taken + 1
Free == owner # "none" /\\ owner' = "none" /\\ UNCHANGED taken
Reset == LET none == "none" IN taken = Most /\\ owner = none /\\ taken' = 0 /\\ UNCHANGED owner
Audit == taken > 1 /\\ owner = "none" /\\ UNCHANGED vars
Next == Audit \\/ (\\E c \\in Clients : Take(c)) \\/ Free \\/ Reset
Spec == Init /\\ [][Next]_vars /\\ WF_vars(Next)
Still == Init /\\ [][UNCHANGED vars]_vars
TypeOK == owner \\in Clients \\union {"none"} /\\ taken \\in 0..Most
Bounded == taken <= Most
Few == taken < 2
Quiet == taken' < 2
Seen == owner
Freed == owner # "none" ~> owner = "none"
====`;
const config = `SPECIFICATION Spec
CONSTANTS Clients = {"a", "b"}
          Most <- Three
INVARIANTS TypeOK Bounded
PROPERTY Freed
`;

/** Checks a model by the explicit search or, with a `length`, by the bounded one. */
async function run(module: string, cfg: string, length?: number): Promise<Found> {
  const model = readModel({ spec: "Lock.tla" }, memoryHost({ "Lock.tla": module, "Lock.cfg": cfg }));
  return foundOf(length === undefined ? await explore(model) : await bounded(model, { length }));
}

/** An edit of the model's two files. */
type Change = (module: string, cfg: string) => readonly [module: string, cfg: string];

/** Compares the changed model with the expectation recorded for the original, and returns the differences. */
async function check(change: Change): Promise<readonly string[]> {
  const expected = expectationOf(await run(spec, config));
  const found = await run(...change(spec, config));
  return differences(expected, found).map(({ message, place }) => {
    const where = place === null ? "" : `${place.file}:${place.line}: `;
    return where + message;
  });
}

const inConfig =
  (from: string, to: string): Change =>
  (module, cfg) => [module, cfg.replace(from, to)];
const inSpec =
  (from: string, to: string): Change =>
  (module, cfg) => [module.replace(from, to), cfg];

test("a model that did not change is as expected", async () => {
  expect(await check((module, cfg) => [module, cfg])).toEqual([]);
  expect(await check((module, cfg) => [module, `\\* the same\n${cfg}`])).toEqual([]);
});

test.each<[name: string, change: Change, differences: readonly string[]]>([
  [
    "a smaller constant",
    inConfig('{"a", "b"}', '{"a"}'),
    [
      "Lock.tla:13: fewer states were checked: 7, previously 10",
      'Lock.cfg:2: changed: CONSTANT Clients = {"a"}, previously CONSTANT Clients = {"a", "b"}',
    ],
  ],
  [
    "a smaller constant, in the module",
    inSpec("Three == 3", "Three == 2"),
    [
      "Lock.tla:13: fewer states were checked: 7, previously 10",
      "Lock.cfg:3: changed: CONSTANT Most <- Three, which is 2, previously CONSTANT Most <- Three, which is 3",
    ],
  ],
  ["a dropped invariant", inConfig(" Bounded", ""), ["no longer checked: INVARIANT Bounded"]],
  ["a dropped property", inConfig("PROPERTY Freed\n", ""), ["no longer checked: PROPERTY Freed"]],
  [
    "an invariant that says nothing",
    inSpec("Bounded == taken <= Most", "Bounded == TRUE"),
    ["Lock.cfg:4: changed: INVARIANT Bounded (always TRUE), previously INVARIANT Bounded"],
  ],
  [
    "a guard that is never true",
    inSpec("Audit == taken > 1", "Audit == taken > Most"),
    ["Lock.tla:11: the action Audit is no longer taken"],
  ],
  [
    "an initial predicate that is never true",
    inSpec("taken = 0", "taken = 0 /\\ Most = 4"),
    [
      "Lock.tla:13: the model holds vacuously: no initial state",
      "Lock.tla:13: fewer states were checked: 0, previously 10",
      "Lock.tla:11: the action Audit is no longer taken",
      "Lock.tla:9: the action Free is no longer taken",
      "Lock.tla:10: the action Reset is no longer taken",
      "Lock.tla:8: the action Take is no longer taken",
    ],
  ],
  [
    "deadlock checking switched off",
    inConfig("PROPERTY", "CHECK_DEADLOCK FALSE\nPROPERTY"),
    ["no longer checked: CHECK_DEADLOCK TRUE"],
  ],
  [
    "a new constraint",
    inConfig("PROPERTY", "CONSTRAINT Few\nPROPERTY"),
    [
      "Lock.tla:13: the model holds vacuously: no fair behaviour",
      "Lock.tla:13: fewer states were checked: 4, previously 10",
      "Lock.tla:11: the action Audit is no longer taken",
      "Lock.tla:10: the action Reset is no longer taken",
      "Lock.cfg:5: new: CONSTRAINT Few",
    ],
  ],
  [
    "a new action constraint",
    inConfig("PROPERTY", "ACTION_CONSTRAINT Quiet\nPROPERTY"),
    [
      "Lock.tla:13: the model holds vacuously: no fair behaviour",
      "Lock.tla:13: fewer states were checked: 4, previously 10",
      "Lock.tla:11: the action Audit is no longer taken",
      "Lock.tla:10: the action Reset is no longer taken",
      "Lock.cfg:5: new: ACTION_CONSTRAINT Quiet",
    ],
  ],
  ["a new view", inConfig("PROPERTY", "VIEW Seen\nPROPERTY"), ["Lock.cfg:5: new: VIEW Seen"]],
  [
    "another specification",
    inConfig("SPECIFICATION Spec", "SPECIFICATION Still"),
    [
      "Lock.tla:14: fewer states were checked: 1, previously 10",
      "the action Audit is no longer taken",
      "the action Free is no longer taken",
      "the action Reset is no longer taken",
      "the action Take is no longer taken",
      "Lock.cfg:1: changed: SPECIFICATION Still, previously SPECIFICATION Spec",
    ],
  ],
])("%s is noticed", async (_, change, messages) => {
  expect(await check(change)).toEqual(messages);
});

test("a shorter search is noticed, and a longer one passes", async () => {
  const deep = expectationOf(await run(spec, config, 3));
  expect(differences(deep, await run(spec, config, 4))).toEqual([]);
  const messages = differences(deep, await run(spec, config, 2)).map(({ message }) => message);
  expect(messages).toEqual(["only 2 steps were checked, previously 3 steps"]);
});

test("a model that is allowed to time out passes, but its checks are still compared", async () => {
  const cut = (found: Found): Found => ({ ...found, verdict: "unknown", headline: "Too slow.", isCut: true });
  const found = cut(await run(spec, config));
  const expected = { ...expectationOf(found), partial: true };
  const messagesOf = (...args: Parameters<typeof differences>): readonly string[] =>
    differences(...args).map(({ message }) => message);
  expect(expected.verdict).toBeUndefined();
  expect(messagesOf(expected, found)).toEqual([]);
  expect(messagesOf(expected, cut(await run(spec, config.replace(" Bounded", ""))))).toEqual([
    "no longer checked: INVARIANT Bounded",
  ]);
  expect(messagesOf({ ...expected, partial: false }, found)).toEqual(["no verdict: Too slow."]);
  expect(messagesOf({ partial: true, verdict: "deadlock" }, found)).toEqual(["no verdict: Too slow."]);
});
