// talus.json records premises, and takes witnesses and keepGoing.
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { recordedFiles } from "../../src/suite/record.ts";
import { testModels } from "../../src/suite/test-models.ts";
import { module } from "../apps/cli/talus.ts";
import { temporaryFolder } from "../temporary-folder.ts";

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
