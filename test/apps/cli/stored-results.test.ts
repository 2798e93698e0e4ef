// The results of `induct` outlive its process.
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { module, talus } from "./talus.ts";

const spec = (bound: number): Record<string, string> => ({
  "M.tla": module(
    "M",
    "EXTENDS Naturals",
    "VARIABLES x, y",
    "Init == x = 0 /\\ y = 0",
    "Next == x' = (x + 2) % 8 /\\ y' = (y + 1) % 4",
    "Even == x \\in 0..7 /\\ y \\in 0..7 /\\ x % 2 = 0",
    `Small == y < ${bound}`,
  ),
  "M.cfg": "INIT Init NEXT Next",
});

test("a later process reuses them after an edit, but not for a proof, nor from a damaged file", async () => {
  const { directory } = await talus.run(["--version"]);
  const environment = { TALUS_NO_RESULT_CACHE: "", XDG_CACHE_HOME: join(directory, "cache") };
  const words = ["induct", "M.tla", "--inv", "Even,Small", "--workers", "1"];
  const run = async (bound: number): Promise<readonly unknown[]> => {
    const { code, stdout, stderr } = await talus.run(words, spec(bound), { directory, environment });
    return [code, stdout.includes("cached"), stderr.includes("without the cache")];
  };
  expect(await run(2)).toEqual([12, false, false]);
  expect(await run(3)).toEqual([12, true, false]);
  expect(await run(4)).toEqual([0, false, true]);
  const folder = join(directory, "cache", "talus", "induct");
  for (const path of readdirSync(folder).map((name) => join(folder, name)))
    writeFileSync(path, readFileSync(path, "utf8").replace("needs", "nods"));
  expect(await run(3)).toEqual([12, false, false]);
});
