// Runs the commands of each guide page, and compares their output with the page.
import { mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { afterAll, test } from "vitest";
import { renewPage } from "./guide-page.ts";
import { talus } from "./talus.ts";
import { terminalPicture } from "./terminal-picture.ts";

const guide = fileURLToPath(new URL("../../../docs/guide/", import.meta.url));
const pages = readdirSync(guide).filter(
  (name) => name.endsWith(".md") && readFileSync(guide + name, "utf8").includes("\n```console\n"),
);
/** Milliseconds; a busy machine takes long for a page. */
const timeout = 600_000;
const temporaryFolders: string[] = [];
afterAll(() => temporaryFolders.forEach((path) => rmSync(path, { recursive: true, force: true })));

test("the guide has pages with commands", ({ expect }) => expect(pages.length).toBeGreaterThan(5));

/** `vitest -u` updates the pages with the current output. */
test.concurrent.for([...pages, "../../README.md", "../../SKILL.md"])(
  "%s shows the current output of its commands",
  { timeout },
  async (name, { expect }) => {
    const directory = mkdtempSync(join(tmpdir(), "talus-guide-"));
    temporaryFolders.push(directory);
    const renewed = await renewPage(readFileSync(guide + name, "utf8"), directory, (words) =>
      talus.run(words, {}, { directory }),
    );
    await expect(renewed).toMatchFileSnapshot(guide + name);
  },
);

test("the home page's picture shows the current counterexample of the first guide page", async ({ expect }) => {
  const [, spec] = /^```tla\n([^]*?)^```$/m.exec(readFileSync(`${guide}first-ten-minutes.md`, "utf8")) ?? ["", ""];
  const words = ["check", "Lock.tla", "--const", "Client={c1,c2,c3}", "--inv", "Mutex", "--engine", "bounded", "-q"];
  const { stdout } = await talus.run(words, { "Lock.tla": spec }, { environment: { FORCE_COLOR: "1" } });
  await expect(terminalPicture(`$ talus check Lock.tla\n${stdout}`)).toMatchFileSnapshot(
    fileURLToPath(new URL("../../../docs/public/result.svg", import.meta.url)),
  );
});
