// Runs the examples of docs/library.md, and that of the guide to generated tests.
import { execFile } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { promisify } from "node:util";
import { afterAll, expect, inject, test } from "vitest";

const root = fileURLToPath(new URL("../../..", import.meta.url));
const page = readFileSync(`${root}docs/library.md`, "utf8");

/** Each example with its expected output, which is the comment after each `console.log`. It is named after its first
 *  line with `await`. */
const examples = [...page.matchAll(/^```js\n([\s\S]*?)^```$/gm)].map(([, code], i) => ({
  name: `${i + 1}: ${code.split("\n").find((line) => line.includes("await")) ?? ""}`,
  code,
  printed: [...code.matchAll(/^console\.log\(.*\); \/\/ (.*)$/gm)].map(([, text]) => text),
}));

const library = pathToFileURL(join(inject("dist"), "index.js")).href;
const folder = mkdtempSync(join(tmpdir(), "talus-examples-"));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

test("the page has examples", () => expect(examples.length).toBeGreaterThan(3));

test.each(examples)("$name", async ({ code, printed }) => {
  const file = join(folder, `example-${printed.length}-${code.length}.mjs`);
  writeFileSync(file, code.replace('from "talus"', `from "${library}"`));
  const { stdout } = await promisify(execFile)(process.execPath, [file], { cwd: root });
  expect(stdout.trimEnd().split("\n")).toEqual(printed);
});

test("the test in lock step of the guide fails on its program, and passes after the repair", async () => {
  const guide = readFileSync(`${root}docs/guide/lock-step.md`, "utf8");
  const blocks = [...guide.matchAll(/^```(?:tla|\w+ (\S+))\n([\s\S]*?)^```$/gm)];
  const runWith = async (update: string): Promise<string> => {
    for (const [, name = "Quota.tla", text] of blocks)
      writeFileSync(join(folder, name), text.replace('"talus"', `"${library}"`).replace("this.used += n", update));
    return (await promisify(execFile)(process.execPath, ["lock-step.mjs"], { cwd: folder })).stdout;
  };
  expect(await runWith("this.used += n")).toBe(readFileSync(join(folder, "lock-step.out"), "utf8"));
  expect((await runWith("if (granted) this.used += n")).match(/ possible$/gm)).toHaveLength(5);
});

test("the generated tests of the guide fail on its implementation, and pass after the repair", async () => {
  const guide = readFileSync(`${root}docs/guide/generate-tests.md`, "utf8");
  const blocks = [...guide.matchAll(/^```(?:tla|js (\S+))\n([\s\S]*?)^```$/gm)];
  const runWith = (comparison: string) => {
    for (const [, name = "Meter.tla", text] of blocks)
      writeFileSync(
        join(folder, name),
        text.replace('"talus"', `"${library}"`).replace("n < this", `n ${comparison} this`),
      );
    return promisify(execFile)(process.execPath, [`${root}node_modules/vitest/vitest.mjs`, "run"], { cwd: folder });
  };
  // Node loads the library itself, as it does from node_modules
  const config = "export default { test: { server: { deps: { external: [/index\\.js$/] } } } }";
  writeFileSync(join(folder, "vitest.config.mjs"), config);
  await expect(runWith("<")).rejects.toThrow("account after Charge");
  expect((await runWith("<=")).stdout).toContain("passed");
});
