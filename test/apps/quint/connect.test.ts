// The stand-in for `quint run --mbt`.
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { readMbtArguments } from "../../../src/apps/quint/mbt-arguments.ts";
import { hasQuint, quint, useOwnCache } from "../../frontend/quint/quint.ts";
import { temporaryFolder } from "../../temporary-folder.ts";
import { talus } from "../cli/talus.ts";

useOwnCache();
const spec = fileURLToPath(new URL("shop.qnt", import.meta.url));
const lineFor = (folder: string, flags: string) => [
  "run",
  spec,
  "--mbt",
  "--out-itf",
  join(folder, "run_{seq}.itf.json"),
  ...flags.split(" "),
];
const standIn = (words: readonly string[]) =>
  talus.run(["quint", ...words], {}, { environment: { TALUS_QUINT_CONNECT: "1" } });

/** Returns each state of each trace, with the stock before it. */
function stepsIn(folder: string): Record<string, unknown>[][] {
  return readdirSync(folder).map((name) => {
    const states: Record<string, unknown>[] = JSON.parse(readFileSync(join(folder, name), "utf8")).states;
    return states.map(({ "#meta": _, ...state }, i) => ({ ...state, before: states[i - 1]?.stock }));
  });
}

test.runIf(hasQuint)("the traces keep the limits, and have the actions and picks that Quint records", async () => {
  const [ours, theirs] = [temporaryFolder(), temporaryFolder()];
  quint(lineFor(theirs, "--backend typescript --seed 1 --max-samples 200 --n-traces 200 --verbosity 0"), theirs);
  expect(await standIn(lineFor(ours, "--seed 0xfedcba9876543210 --n-traces 3 --max-steps 6"))).toMatchObject({
    code: 0,
    stderr: "",
  });
  const traces = stepsIn(ours);
  expect([traces.length, Math.max(...traces.map(({ length }) => length - 1))]).toEqual([3, 6]);
  expect(new Set(traces.flat().map((step) => step["mbt::actionTaken"]))).toEqual(new Set(["init", "sell", "order"]));
  const known = stepsIn(theirs).flat();
  for (const step of traces.flat()) expect(known).toContainEqual(step);
});

test.runIf(hasQuint)("a violated invariant fails the run", async () => {
  const run = await standIn(lineFor(temporaryFolder(), "--invariants scarce --witnesses scarce"));
  expect(run).toMatchObject({ code: 1, stderr: "error: Invariant violated: scarce, in trace 0\n" });
});

test.runIf(hasQuint)("branches that only the translation has are not goals", async () => {
  const { stdout } = await talus.run(["gen-tests", spec, "--cover", "branches"]);
  expect(stdout).toContain("cover 5 branches of 5."); // sell, refill, store, and the cases of the match
});

test.runIf(hasQuint).each(["check", "gen-tests"])("%s reads witnesses in Quint's syntax", async (command) => {
  const run = await talus.run([command, spec, "--witness", 'stock.get("tea") == 2', "--witness", "sell(2)"]);
  expect(run, run.stderr).toMatchObject({ code: 0, stdout: expect.stringContaining("sell(2") });
});

test.each([
  ["--hide stock", "does not support --hide"],
  ["--seed x1", "--seed must be"],
  ["--n-traces 0", "--n-traces"],
  ["--main a --main b", "--main needs one value"],
])("%s is rejected", (flags, message) => {
  expect(() => readMbtArguments(lineFor("out", flags))).toThrow(message);
});

test.each(["run a.qnt", "test a.qnt --mbt --out-itf t.json", "verify a.qnt"])("quint %s is left to Quint", (line) => {
  expect(readMbtArguments(line.split(" "))).toBeNull();
});
