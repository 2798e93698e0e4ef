// An error that talus.json expects must not silently keep the other checks from running.
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { memoryHost } from "../../../src/frontend/model/memory-host.ts";
import { readModel } from "../../../src/frontend/model/read-model.ts";
import { explore } from "../portfolio/alone.ts";
import { differences, isUndecided } from "../../../src/commands/suite/differences.ts";
import type { Expectation } from "../../../src/commands/suite/expectation.ts";
import type { Case } from "../../../src/commands/suite/find-cases.ts";
import { type Found, nothingFound } from "../../../src/commands/suite/found.ts";
import { foundOf } from "../../../src/commands/suite/found-of.ts";
import { readExpectations } from "../../../src/commands/suite/read-expectations.ts";
import { recordedFiles } from "../../../src/commands/suite/record.ts";
import type { Tested } from "../../../src/commands/suite/suite.ts";
import { testModels } from "../../../src/commands/suite/test-models.ts";
import { warningsOf } from "../../../src/commands/suite/warnings-of.ts";
import { afterUpdate, secondCase, withSecondRun } from "../../../src/commands/suite/without-deadlock.ts";
import { module, talus } from "../../apps/cli/talus.ts";
import { temporaryFolder } from "../../temporary-folder.ts";

/** A kettle that can be unplugged at any time, which is a deadlock. */
const kettle = module(
  "Kettle",
  "EXTENDS Naturals, TLC",
  "VARIABLES heat, on",
  "Init == heat = 0 /\\ on = TRUE",
  "Warm == on /\\ heat < 2 /\\ heat' = heat + 1 /\\ on' = on",
  "Unplug == on /\\ on' = FALSE /\\ heat' = heat",
  "Next == Warm \\/ Unplug",
  "Safe == heat <= 2",
  "Cold == heat = 0",
  "Typed == on \\in BOOLEAN",
  "Boils == <>(heat = 9)",
);
const broken = kettle.replace("heat < 2", "heat < 5");
const configOf = (checks: string): string => `INIT Init NEXT Next ${checks}\n`;

async function run(spec: string, checks: string, deadlock?: boolean): Promise<Found> {
  const host = memoryHost({ "Kettle.tla": spec, "Kettle.cfg": configOf(checks) });
  return foundOf(await explore(readModel({ spec: "Kettle.tla", deadlock }, host), { workers: 1 }));
}

function compared(model: Case, found: Found): Tested {
  const mismatches = differences(model.expected ?? {}, found);
  const failure = isUndecided(model.expected ?? {}, found) ? "unknown" : "failed";
  const status = mismatches.length === 0 ? "passed" : failure;
  const warnings = warningsOf(model, found);
  return { ...model, found, status, differences: mismatches, warnings, engine: "explore", seconds: 0, isKnown: false };
}

/** Tests a model in this process. `second` replaces the result of the run without the deadlock check. */
async function tested(spec: string, checks: string, expected: Expectation | null, second?: Found): Promise<Tested> {
  const model: Case = { config: "Kettle.cfg", spec: "Kettle.tla", expected, span: null, seconds: null };
  const first = compared(model, await run(spec, checks));
  if (first.found.verdict !== "deadlock") return first;
  return withSecondRun(first, compared(secondCase(model), second ?? (await run(spec, checks, false))));
}

/** Returns the entry that `--update` writes, as the next run reads it; null if it writes none. */
function entryOf(model: Tested): Expectation | null {
  const [file] = recordedFiles({ models: [model], expectations: [], diagnostics: [], sources: new Map() });
  if (file === undefined) return null;
  const { expectations, diagnostics } = readExpectations(file.path, file.text);
  expect(diagnostics).toEqual([]);
  return expectations.models.get(model.config)?.expected ?? null;
}

const summary = ({ status, differences: found, warnings = [] }: Tested): string =>
  [status, ...[...found, ...warnings].map(({ message }) => message)].join("\n");

test.each<[change: string, spec: string, expected: RegExp]>([
  ["nothing", kettle, /^passed$/],
  ["a broken invariant", broken, /^failed\nwithout the deadlock check: Invariant Safe is violated after 3 steps/],
  ["a false Assert", kettle.replace("Warm == ", 'Warm == Assert(heat < 2, "hot") /\\ '), /^failed\nwithout the/],
  ["fewer states", kettle.replace("heat < 2", "heat < 1"), /^failed\nwithout the deadlock check: fewer states/],
])("a recorded deadlock does not hide %s", async (_, spec, expected) => {
  const entry = entryOf(await tested(kettle, "INVARIANT Safe", null));
  expect(summary(await tested(spec, "INVARIANT Safe", entry))).toMatch(expected);
});

test("an entry of an earlier release keeps passing, with a warning, until --update completes it", async () => {
  const model = await tested(broken, "INVARIANT Safe", { verdict: "deadlock", steps: 1 });
  expect(summary(model)).toMatch(/^passed\nKettle.cfg records only its deadlock.*: INVARIANT Safe \(violated\)$/);
  expect(entryOf(model)?.withoutDeadlock).toEqual({ verdict: "violated", property: "Safe", steps: 3 });
});

test("an undecided second run is recorded only if the entry accepts that", async () => {
  const cut = { ...nothingFound("The time limit was reached.", true), checked: ["INVARIANT Safe"] };
  const withEntry = (expected: Expectation | null): Promise<Tested> => tested(kettle, "INVARIANT Safe", expected, cut);
  expect(entryOf(await withEntry(null))).toBeNull();
  expect(entryOf(await withEntry({ partial: true }))).toMatchObject({ verdict: "deadlock", withoutDeadlock: {} });
  expect(summary(afterUpdate(await withEntry({ verdict: "deadlock" })))).toMatch(/^passed\n.* only its deadlock/);
  expect(afterUpdate(await withEntry({ verdict: "deadlock", withoutDeadlock: {} })).status).toBe("unknown");
});

const endless = kettle.replace("Next == ", "Next == UNCHANGED <<heat, on>> \\/ ");

test.each<[error: string, spec: string, checks: string, unchecked: string | null]>([
  ["a violation", endless, "INVARIANT Cold Safe PROPERTY Boils", "INVARIANT Safe, PROPERTY Boils, CHECK_DEADLOCK TRUE"],
  ["a violation beyond a deadlock", broken, "INVARIANT Safe Typed", "INVARIANT Typed"],
  [
    "an assumption",
    kettle.replace("Init ==", "ASSUME 1 = 2\nInit =="),
    "INVARIANT Safe",
    "INVARIANT Safe, CHECK_DEADLOCK TRUE",
  ],
  ["an evaluation error", endless.replace("heat + 1", "1 \\div heat"), "", "CHECK_DEADLOCK TRUE"],
  ["the violation of the only property", endless, "INVARIANT Cold", null],
])("--update and later runs name the checks that %s ends", async (_, spec, checks, unchecked) => {
  const first = await tested(spec, checks, null);
  const warning = `\nKettle.cfg stops at its recorded error, and leaves unchecked: ${unchecked}`;
  const expected = `passed${unchecked === null ? "" : warning}`;
  expect(summary(afterUpdate(first))).toBe(expected);
  expect(summary(await tested(spec, checks, entryOf(first)))).toBe(expected);
});

test.each<[entry: object, message: string]>([
  [{ withoutDeadlock: {} }, "'withoutDeadlock' is only for a deadlock"],
  [{ verdict: "deadlock", withoutDeadlock: { verdict: "deadlock" } }, "'withoutDeadlock' expects a deadlock"],
  [{ verdict: "deadlock", withoutDeadlock: { property: "Safe" } }, 'the verdict is "holds", but the property Safe'],
  [{ verdict: "deadlock", withoutDeadlock: { skip: "slow" } }, "unknown field 'withoutDeadlock.skip'"],
  [{ verdict: "deadlock", withoutDeadlock: { states: "4" } }, "'withoutDeadlock.states' must be a non-negative"],
])("the entry %j is invalid", (entry, message) => {
  const { diagnostics } = readExpectations("talus.json", JSON.stringify({ models: { "Kettle.cfg": entry } }));
  expect(diagnostics).toMatchObject([{ message: expect.stringContaining(message) }]);
});

test("from the command line: the advice, --update, a later bug, and the switch in talus.json", async () => {
  const first = await talus.run(["test"], { "Kettle.tla": kettle, "Kettle.cfg": configOf("INVARIANT Safe") });
  const { directory } = first;
  const again = (...args: readonly string[]): ReturnType<typeof talus.run> =>
    talus.run(["test", ...args], {}, { directory });
  expect(first.stdout).toMatch(/add CHECK_DEADLOCK FALSE to Kettle.cfg.*\n.*To run it alone.*\n.*--update/);
  expect((await again("--update")).stdout).toMatch(/without that check, no error in 6 states.*1 cached/s);

  writeFileSync(join(directory, "Kettle.tla"), broken);
  const failed = await again();
  expect(failed.code).toBe(21);
  expect(failed.stdout).toContain("talus explore Kettle.tla --config Kettle.cfg --no-deadlock");

  const file = join(directory, "talus.json");
  writeFileSync(file, JSON.stringify({ models: { "Kettle.cfg": { deadlock: false } } }));
  await again("--update");
  expect(JSON.parse(readFileSync(file, "utf8")).models["Kettle.cfg"]).toMatchObject({
    deadlock: false,
    property: "Safe",
  });
});

test("an entry's walks check a spec that reads registers", async () => {
  const counting = broken.replace(
    "Next ==",
    "ASSUME TLCSet(1, 0)\nNext == TLCSet(1, 1) /\\ TLCGet(1) = 1 /\\ Warm\nOld ==",
  );
  const models = { "Kettle.cfg": { engine: "walks", walks: 5, partial: true } };
  const root = temporaryFolder({
    "Kettle.tla": counting,
    "Kettle.cfg": configOf("INVARIANT Safe"),
    "talus.json": JSON.stringify({ models }),
  });
  const [{ status, found }] = (await testModels({ paths: [root] })).models;
  expect([status, found.property]).toEqual(["failed", "Safe"]);
});
