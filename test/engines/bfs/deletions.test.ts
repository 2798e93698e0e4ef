// A file that cannot be deleted for a while, and the free space of a folder.
import fs from "node:fs";
import { expect, test } from "vitest";
import { explore } from "../../commands/portfolio/alone.ts";
import { intercept, resultOf, scratchFolder, shift } from "./stored-search.ts";

function busy(): never {
  throw Object.assign(new Error("EBUSY: resource busy or locked, unlink"), { code: "EBUSY", syscall: "unlink" });
}

const options = { workers: 1, compile: "never", checkpointSeconds: 0 } as const;

test("a failed deletion is tried again, and does not end the search", async () => {
  const checkpointFolder = scratchFolder();
  let calls = 0;
  const restore = intercept("rmSync", () => (++calls < 20 && calls % 3 !== 0 ? busy() : undefined));
  const answer = await explore(shift(200), { ...options, checkpointFolder }).finally(restore);
  expect(resultOf(answer)).toEqual(resultOf(await explore(shift(200), { workers: 1 })));
  expect([calls > 20, fs.readdirSync(checkpointFolder)]).toEqual([true, []]);
});

test("files that stay busy get a note, and the checkpoint among them can still be resumed", async () => {
  const [checkpointFolder, notes] = [scratchFolder(), [] as string[]];
  const restore = intercept("rmSync", busy);
  const onNote = (text: string): void => void notes.push(text);
  const answer = await explore(shift(200), { ...options, checkpointFolder, onNote }).finally(restore);
  expect([answer.verdict.kind, notes.at(-1)]).toEqual(["holds", expect.stringMatching(/not removed.*EBUSY/)]);
  fs.rmSync(`${checkpointFolder}/talus-checkpoint.lock`);
  expect(resultOf(await explore(shift(200), { ...options, checkpointFolder, resume: true }))).toEqual(resultOf(answer));
  expect(fs.readdirSync(checkpointFolder)).toEqual([]);
});
