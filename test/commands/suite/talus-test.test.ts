// `talus test` from the command line.
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { module, talus } from "../../apps/cli/talus.ts";

/** The exit code if a model does not meet its expectation. */
const modelFailed = 21;

const files = {
  "specs/Count.tla": module(
    "Count",
    "EXTENDS Naturals",
    "CONSTANT Most",
    "VARIABLE n",
    "Init == n = 0",
    "Up == n < Most /\\ n' = n + 1",
    "Reset == n = Most /\\ n' = 0",
    "Next == Up \\/ Reset",
    "Small == n < 3",
    "Fine == n <= Most",
  ),
  "specs/Count.cfg": "INIT Init\nNEXT Next\nCONSTANT Most = 5\nINVARIANT Fine\n",
  "specs/Count_Bug.cfg": "INIT Init\nNEXT Next\nCONSTANT Most = 5\nINVARIANT Small\n",
};

/** Runs `talus test`, and masks the times in its output. */
async function run(args: readonly string[], directory: string, environment: Record<string, string> = {}) {
  const { code, stdout, stderr } = await talus.run(["test", ...args], {}, { directory, environment });
  return { code, stdout: stdout.replaceAll(/ +[\d.]+ s$/gm, " (time)"), stderr };
}

test("a first run, --update, a weakened model, and the reports for CI", async () => {
  // Without a talus.json, every model is expected to hold.
  const first = await talus.run(["test"], files, { environment: { GITHUB_ACTIONS: "", GITHUB_STEP_SUMMARY: "" } });
  const { directory } = first;
  expect(first.code).toBe(modelFailed);
  expect(first.stdout).toContain("2 models: 1 passed, 1 failed");
  expect(first.stdout).toContain(
    "specs/Count.tla:9: Invariant Small is violated after 3 steps. No error was expected.",
  );

  // --update records both results, including the violation, and is idempotent.
  const update = await run(["--update", "-q"], directory);
  expect(update).toEqual({
    code: 0,
    stdout: "2 models: 2 passed; 2 cached\nUpdated talus.json: 2 models\n",
    stderr: "",
  });
  const written = readFileSync(join(directory, "talus.json"), "utf8");
  await expect(written).toMatchFileSnapshot("golden/talus.json");

  expect((await run(["--update", "-q"], directory)).stdout).toContain("Nothing to update");
  expect(readFileSync(join(directory, "talus.json"), "utf8")).toBe(written);

  // A smaller constant fails the test, although the invariant still holds.
  writeFileSync(join(directory, "specs/Count.cfg"), files["specs/Count.cfg"].replace("5", "2"));
  const summary = join(directory, "summary.md");
  const weaker = await run(["-q", "--junit", "out/results.xml"], directory, {
    GITHUB_ACTIONS: "true",
    GITHUB_STEP_SUMMARY: summary,
  });
  expect(weaker.code).toBe(modelFailed);
  const results = readFileSync(join(directory, "out/results.xml"), "utf8").replaceAll(
    / time="[\d.]+"|(?<=name="talus )[\d.]+/g,
    "",
  );
  await expect([weaker.stdout, results, readFileSync(summary, "utf8")].join("\n--------\n")).toMatchFileSnapshot(
    "golden/weaker.txt",
  );
});

test.each<[name: string, change: (cache: string) => string]>([
  ["truncated", (text: string) => text.slice(0, text.length / 2)],
  [
    "from another version",
    (text: string) => text.replace(/"talus":"[^"]*"/, '"talus":"0.0.1 x"').replaceAll('"holds"', '"?"'),
  ],
  ["changed by hand", (text: string) => text.replace(/"answered":\{/, '"answered":{"run":1},"before":{')],
  ["malformed", () => '{"talus": 3, "results": {"specs/Count.cfg": 7}}'],
])("cached results that are %s are ignored", async (_, change) => {
  const { directory } = await talus.run(["test", "specs/Count.cfg"], files);
  const path = join(directory, ".talus/results.json");
  const before = readFileSync(path, "utf8");
  writeFileSync(path, change(before));
  const again = await run(["specs/Count.cfg"], directory);
  expect(again.code).toBe(0);
  expect(again.stdout).toContain("1 model: 1 passed\n");
  const times = /"(?:seconds|hash)":[^,]+/g;
  expect(readFileSync(path, "utf8").replace(times, "")).toBe(before.replace(times, ""));
});

test("a proof is cached, and its certificate is validated again", async () => {
  const expectations = { models: { "specs/Count.cfg": { engine: "proof" } } };
  const first = await talus.run(["test", "specs/Count.cfg"], { ...files, "talus.json": JSON.stringify(expectations) });
  expect(first.stdout).toContain("1 model: 1 passed\n");
  expect((await run(["specs/Count.cfg"], first.directory)).stdout).toContain("1 passed; 1 cached");
});

test("Ctrl-C keeps the results of the finished models", async () => {
  const endless = files["specs/Count.tla"].replace("n < Most", "TRUE").replace("n = Most", "FALSE");
  const stopped = await talus.run(
    ["test", "--workers", "1"],
    {
      ...files,
      "specs/Endless.tla": endless.replace("MODULE Count", "MODULE Endless"),
      "specs/Endless.cfg": "INIT Init\nNEXT Next\nCONSTANT Most = 5\n",
    },
    { interruptAt: "2 of 3" },
  );
  expect(stopped.code).toBe(modelFailed); // Count_Bug.cfg has failed before the interrupt
  expect(stopped.stdout).toMatch(/^unknown +specs\/Endless.cfg +Interrupted/m);
  const { results } = JSON.parse(readFileSync(join(stopped.directory, ".talus/results.json"), "utf8"));
  expect(Object.keys(results)).toEqual(["specs/Count.cfg", "specs/Count_Bug.cfg"]);
});

test("a missing configuration and one without a module are separate failures", async () => {
  const { code, stdout } = await talus.run(["test"], {
    ...files,
    "specs/Other.cfg": "INIT Init\nNEXT Next\n",
    "talus.json": JSON.stringify({ models: { "specs/Gone.cfg": {}, "specs/Count_Bug.cfg": { verdict: "violated" } } }),
  });
  expect(code).toBe(modelFailed);
  expect(stdout).toContain("specs/Gone.cfg:1: There is no such file. If that is intended, remove its entry");
  expect(stdout).toContain("specs/Other.cfg:1: No module matches the name of this configuration");
  expect(stdout).toContain("4 models: 2 passed, 2 failed");
});
