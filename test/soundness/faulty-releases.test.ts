// Release 0.2.0 wrote `saved`, and 0.1.0 answered `jobs`. Their weak fingerprints have lost the state that violates Small.
import fs from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { whyStartAgain } from "../../src/engines/bfs/checkpoint/why-start-again.ts";
import { pose } from "../../src/frontend/model/index.ts";
import { talus } from "../apps/cli/talus.ts";
import { scratchFolder } from "../engines/bfs/stored-search.ts";
import { modelOfLines } from "./model-of-lines.ts";

function storedFiles(): { readonly directory: string } {
  const directory = scratchFolder();
  fs.cpSync(join(import.meta.dirname, "faulty-releases"), directory, { recursive: true });
  return { directory };
}

test("a checkpoint with weak fingerprints starts again, and says why", async () => {
  const { code, stderr } = await talus.run(["explore", "Pages.tla", "--checkpoint", "saved"], {}, storedFiles());
  expect(stderr).toContain("starts again from Init: its fingerprints collide too often");
  expect(code).toBe(12);
});

test("its files stay until the new search has passed it", async () => {
  const settings = storedFiles();
  const files = (): readonly string[] => fs.readdirSync(join(settings.directory, "saved"));
  const before = files();
  await talus.run(["explore", "Pages.tla", "--checkpoint", "saved", "--depth", "0"], {}, settings);
  expect(files()).toEqual(expect.arrayContaining([...before]));
  const { code, stderr } = await talus.run(["explore", "Pages.tla", "--checkpoint", "saved"], {}, settings);
  expect([code, stderr.includes("W782"), files()]).toEqual([12, false, []]);
});

test("a checkpoint starts again if the meaning of an operator in its model has changed", () => {
  const reasonFor = (invariant: string, salt?: string): string | null => {
    const lines = ["VARIABLE x", "Init == x = {}", "Next == x' = x", `Inv == ${invariant}`];
    const model = modelOfLines(lines, "INIT Init NEXT Next INVARIANT Inv");
    const { problem } = pose(model);
    const manifest = { builds: ["0.10.0+0"], model: { salt, dataFiles: [] }, search: { aspect: "all", warnings: [] } };
    return problem && whyStartAgain(JSON.parse(JSON.stringify(manifest)), model, problem);
  };
  const reasons = [reasonFor("IsFiniteSet(x)"), reasonFor("IsFiniteSet(x)", "new"), reasonFor("x = {}")];
  expect(reasons).toEqual(["the meaning of IsFiniteSet has changed", null, null]);
  const choices = ['{"zoe", "amy"}', '{"amy", "zoe"}', "1..2"].map((set) =>
    reasonFor(`(CHOOSE s \\in ${set} : TRUE) \\in x`),
  );
  expect(choices).toEqual(["the meaning of a choice among strings has changed", null, null]);
  const functions = "a set of functions over a filter or a difference";
  const rows = [
    [String.raw`[Nat \ Int -> x] = {}`, functions],
    [String.raw`<<1>> \notin [{n \in Nat : n = 1} -> {1}]`, functions],
    [String.raw`LET Maps(S) == [S -> x] IN Maps({n \in 1..20000 : n < 0}) = {}`, functions],
    [String.raw`[1..9 -> Nat \ Int] # [1..8 -> x]`, functions],
    [String.raw`<<1>> \in [{1, 2} \ {2} -> Nat \ {0}]`, null],
    [
      String.raw`[<<x>> EXCEPT ![1] = ENABLED ((x' = {1}) \cdot (x' = @))][1]`,
      String.raw`@ under a prime, \cdot or ENABLED`,
    ],
    [String.raw`(CHOOSE s \in {a \o a : a \in {"p", "q"}} \cup {"z"} : TRUE) \in x`, "a choice among strings"],
  ] as const;
  for (const [invariant, construct] of rows)
    expect(reasonFor(invariant), invariant).toBe(construct && `the meaning of ${construct} has changed`);
});

test("so does one whose configuration has an escape", () => {
  const model = modelOfLines(
    ["CONSTANT C", "VARIABLE x", "Init == x = C", "Next == x' = x"],
    'CONSTANT C = "a\\tb" INIT Init NEXT Next',
  );
  const { problem } = pose(model);
  const manifest = JSON.stringify({ builds: [], model: { dataFiles: [] }, search: { aspect: "all", warnings: [] } });
  expect(problem && whyStartAgain(JSON.parse(manifest), model, problem)).toContain("an escape in the configuration");
});

test("merge trusts no answer that lacks its build", async () => {
  expect((await talus.run(["merge", "jobs"], {}, storedFiles())).code).toBe(20);
});
