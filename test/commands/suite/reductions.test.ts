// A count of states is compared only with one under the same reductions.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { differences } from "../../../src/commands/suite/differences.ts";
import type { Expectation } from "../../../src/commands/suite/expectation.ts";
import { foundOf } from "../../../src/commands/suite/found-of.ts";
import { warningsOf } from "../../../src/commands/suite/warnings-of.ts";
import { memoryHost } from "../../../src/frontend/model/memory-host.ts";
import { readModel } from "../../../src/frontend/model/read-model.ts";
import { explore } from "../portfolio/alone.ts";
import { module, talus } from "../../apps/cli/talus.ts";

const first = "{CHOOSE q \\in Runner : TRUE}";

function baton({ start = "Runner", guard = "TRUE", inv = "TRUE", config = "" }) {
  return {
    "Baton.tla": module(
      "Baton",
      "EXTENDS TLC, Naturals, FiniteSets, Sequences, SequencesExt, Apalache",
      "CONSTANT Runner",
      "VARIABLES holder, tired",
      `Init == holder \\in ${start} /\\ tired = {}`,
      `Next == \\E r \\in Runner : holder' = r /\\ tired' = IF ${guard} THEN tired \\union {holder} ELSE tired`,
      `Inv == ${inv}`,
      "Swaps == Permutations(Runner)",
      "Shown == <<tired>>",
    ),
    "Baton.cfg": `CONSTANT Runner = {a, b, c} INIT Init NEXT Next INVARIANT Inv SYMMETRY Swaps ${config}`,
  };
}

type Variant = Parameters<typeof baton>[0];

/** Returns the messages of the differences, and the codes of the warnings. */
async function check(variant: Variant, expected: Expectation): Promise<readonly string[]> {
  const model = readModel({ spec: "Baton.tla" }, memoryHost(baton(variant)));
  const found = foundOf(await explore(model, { workers: 1 }));
  const warnings = warningsOf({ config: "Baton.cfg", spec: "Baton.tla", seconds: 0, expected, span: null }, found);
  return [...differences(expected, found).map(({ message }) => message), ...warnings.map(({ code }) => code)];
}

const smaller = "Cardinality(tired) < 2";
const breaksSymmetry = `holder \\in ${first}`;
const viewed = { inv: "holder \\in Runner \\ {}", config: "VIEW Shown" };
const fewer = (now: number, before: number): string => `fewer states were checked: ${now}, previously ${before}`;

test.each<[title: string, Variant, Expectation, expected: readonly string[]]>([
  ["the same count without `symmetric`", {}, { states: 6 }, []],
  ["a count that may be without SYMMETRY", { start: first }, { states: 13 }, ["W744"]],
  ["a smaller model under SYMMETRY", { guard: smaller }, { states: 6, symmetric: true }, [fewer(5, 6)]],
  ["a smaller model without it", { guard: breaksSymmetry }, { states: 7 }, [fewer(6, 7)]],
  ["a model that has lost its SYMMETRY", { guard: breaksSymmetry }, { states: 5, symmetric: true }, ["W744"]],
  ["a count under the declared VIEW", viewed, { states: 9, symmetric: true }, ["W744"]],
  [
    "a smaller model under the completed one",
    viewed,
    { states: 9, symmetric: true, addedToView: ["holder"] },
    [fewer(6, 9)],
  ],
])("%s", async (_, variant, entry, expected) => expect(await check(variant, entry)).toEqual(expected));

test("the verdict is compared although the counts are not", async () => {
  expect(await check({ inv: "tired = {}" }, { states: 13 })).toContainEqual(
    expect.stringContaining("No error was expected"),
  );
});

test("--update records the reductions, and a manifest gets TLC's count", async () => {
  const files = { ...baton(viewed), "talus.json": JSON.stringify({ models: { "Baton.cfg": { states: 4 } } }) };
  const { directory } = await talus.run(["test", "--update"], files);
  const { models } = JSON.parse(readFileSync(join(directory, "talus.json"), "utf8"));
  expect(models["Baton.cfg"]).toMatchObject({ states: 6, symmetric: true, addedToView: ["holder"] });
  const listed = { path: "Baton.cfg", mode: "exhaustive search", runtime: "00:00:01", distinctStates: 5 };
  const manifest = JSON.stringify({ modules: [{ path: "Baton.tla", models: [listed] }] });
  const { stdout } = await talus.run(["test"], { ...baton(viewed), "manifest.json": manifest });
  expect(stdout).toContain(fewer(2, 5));
});
