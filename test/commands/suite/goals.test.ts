// talus.json records premises, and takes witnesses and keepGoing.
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { recordedFiles } from "../../../src/commands/suite/record.ts";
import type { Suite } from "../../../src/commands/suite/suite.ts";
import { testModels } from "../../../src/commands/suite/test-models.ts";
import { module } from "../../apps/cli/talus.ts";
import { temporaryFolder } from "../../temporary-folder.ts";

const door = module(
  "Door",
  "VARIABLE door",
  'Init == door = "shut"',
  'Push == door = "shut" /\\ door\' = "open"',
  'Pull == door # "shut" /\\ door\' = "shut"',
  "Next == Push \\/ Pull",
  'Safe == door = "open" => ENABLED Pull',
  'Shut == door = "shut"',
  'Whole == door # "ajar"',
);

test.each([
  ["Safe", {}, { premises: { 'Safe: door = "open"': 1 } }, 'a premise is no longer reached, in Safe: door = "open"'],
  ["Safe", { engine: "proof" }, { actions: ["Pull", "Push"] }, "a premise is no longer reached"],
  ["", { witnesses: ['door = "open"'] }, { verdict: "holds" }, "is not possible"],
  ["Shut Whole", { keepGoing: true }, { failing: ["Shut"] }, "Whole now fails too"],
])(
  "an entry for %s with %j notices a change that keeps the states and actions",
  async (invariants, entry, recorded, message) => {
    const folder = temporaryFolder();
    const write = (name: string, text: string) => writeFileSync(join(folder, name), text);
    const run = () => testModels({ paths: [folder], workers: 1 });
    write("Door.tla", door);
    write("Door.cfg", `INIT Init NEXT Next INVARIANTS ${invariants}`);
    write("talus.json", JSON.stringify({ models: { "Door.cfg": entry } }));
    const [{ text }] = recordedFiles(await run());
    expect(JSON.parse(text).models["Door.cfg"]).toMatchObject({ ...entry, ...recorded });
    write("talus.json", text);
    expect((await run()).models).toMatchObject([{ status: "passed" }]);
    write("Door.tla", door.replace('door\' = "open"', 'door\' = "ajar"'));
    expect((await run()).models[0].differences).toMatchObject([{ message: expect.stringContaining(message) }]);
  },
);

test.each(["explore", "proof"])(
  "an entry that lists its initial predicate as an action passes with %s",
  async (engine) => {
    const folder = temporaryFolder({
      "Door.tla": door.replace('Init == door = "shut"', 'Start == LET first == "shut" IN door = first'),
      "Door.cfg": "INIT Start NEXT Next INVARIANT Whole",
      "talus.json": JSON.stringify({ models: { "Door.cfg": { engine, actions: ["Pull", "Push", "Start"] } } }),
    });
    expect((await testModels({ paths: [folder], workers: 1 })).models).toMatchObject([{ status: "passed" }]);
  },
);

/** Returns a project whose counter takes this step, and functions that edit, test and record it. */
function counter(step: string, invariants: string, entry: object) {
  const folder = temporaryFolder();
  const write = (name: string, text: string) => writeFileSync(join(folder, name), text);
  const head = ["EXTENDS Naturals", "VARIABLE x", "Init == x = 0", "Known == x < 2", "Safe == x < 900000000"];
  const setStep = (next: string) => write("Count.tla", module("Count", ...head, `Next == x' = ${next}`));
  setStep(step);
  write("Count.cfg", `INIT Init NEXT Next INVARIANTS ${invariants}`);
  write("talus.json", JSON.stringify({ models: { "Count.cfg": entry } }));
  const run = (timeoutSeconds = 60) => testModels({ paths: [folder], workers: 1, timeoutSeconds });
  return { setStep, run, record: (suite: Suite) => write("talus.json", recordedFiles(suite)[0].text) };
}

test("a keepGoing entry notices a smaller model, and checks that run out of time", async () => {
  const { setStep, run, record } = counter("(x + 1) % 5", "Known Safe", { keepGoing: true });
  record(await run());
  setStep("(x + 1) % 4");
  expect((await run()).models[0].differences).toMatchObject([{ message: expect.stringContaining("fewer states") }]);
  setStep("x + 1");
  const suite = await run(2);
  expect(suite.models).toMatchObject([{ status: "unknown" }]);
  expect(recordedFiles(suite)).toEqual([]);
});

test.each([
  ["walks, if it is partial", "x + 1", { engine: "walks", walks: 1, partial: true }],
  ["its bound", "x + 1", { engine: "bounded", length: 4 }],
  ["its depth", "x + 1", { depth: 4 }],
  ["an error in Next", "x + 1 + 0 \\div (4 - x)", {}],
])("a keepGoing entry may end with %s", async (_, step, settings) => {
  const { run } = counter(step, "Known Safe", { keepGoing: true, verdict: "violated", ...settings });
  expect((await run()).models).toMatchObject([{ status: "passed", differences: [] }]);
});

test("a partial entry records its witnesses, and fails if it loses one", async () => {
  const entry = { engine: "walks", walks: 1, partial: true, witnesses: ["x = 3"] };
  const { setStep, run, record } = counter("(x + 1) % 5", "Safe", entry);
  const suite = await run();
  expect(suite.models).toMatchObject([{ status: "passed", warnings: [{ code: "W748" }] }]);
  record(suite);
  setStep("(x + 2) % 10");
  expect((await run()).models[0].differences).toMatchObject([{ message: "the witness x = 3 is no longer reached" }]);
});
