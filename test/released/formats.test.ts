// Files that a release wrote still open. `fixtures/RELEASE` holds its unedited output for `fixtures/Lock.tla`.
import { cpSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, onTestFinished, test } from "vitest";
import { writePlayground } from "../../build.js";
import { talus } from "../cli/talus.ts";
import { hasBrowser, open } from "../page/browser.ts";
import { serve } from "../page/serve.ts";

const fixtures = fileURLToPath(new URL("fixtures", import.meta.url));

/** A temporary folder with the spec and the files that a release wrote for it. */
function folderOf(release: string): string {
  const folder = mkdtempSync(join(tmpdir(), "talus-released-"));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  for (const from of [fixtures, join(fixtures, release)]) cpSync(from, folder, { recursive: true });
  return folder;
}

async function reportOf(line: string, directory: string): Promise<object> {
  const { code, stdout } = await talus.run([...line.split(" "), "--json"], {}, { directory });
  return { code, ...JSON.parse(stdout) };
}

type Row = [release: string, line: string, report: object];
const violated = { code: 12, verdict: "violated", property: "Even", depth: 2 };
const complete = { code: 0, verdict: "holds", complete: true };

test.each<Row>([
  ...["19d6b5e", "d76f9f1"].flatMap((release): Row[] => [
    [release, "replay Lock_Trace1.itf.json Lock.tla", { code: 0, verdict: "accepted", depth: 2 }],
    [release, "explore Lock_Trace1.tla", violated],
    [release, "induct Lock_proof.tla --inv InductiveInvariant --safety Mutex", { code: 0, verdict: "proved" }],
  ]),
  ["d76f9f1", "test Lock.cfg Lock_Bug.cfg", { code: 0, models: [{ states: 9 }, { verdict: "violated" }] }],
  ["d76f9f1", "merge jobs", complete],
  ["d76f9f1", "merge jobs-violated", violated],
])("files of %s: talus %s", async (release, line, report) => {
  expect(await reportOf(line, folderOf(release))).toMatchObject(report);
});

test("a job folder that d76f9f1 answered in part can be finished", async () => {
  const directory = folderOf("d76f9f1");
  rmSync(join(directory, "jobs/answer-of-job-2.json"));
  expect(await reportOf("merge jobs", directory)).toMatchObject({ verdict: "holds", complete: false, depth: 10 });
  await talus.run(["run-job", "jobs/job-2.json"], {}, { directory });
  expect(await reportOf("merge jobs", directory)).toMatchObject(complete);
});

test.runIf(hasBrowser)("a playground link of d76f9f1 opens", async () => {
  const folder = folderOf("d76f9f1");
  await writePlayground(folder);
  const link = readFileSync(join(folder, "playground-link.txt"), "utf8").trim();
  const { page } = await open(`${await serve(folder, false)}#${link}`);
  expect(await page.innerText(".files")).toContain("Lock.cfg");
  expect(await page.innerText(".cm-content")).toContain("VARIABLES pc, holders, last");
});
