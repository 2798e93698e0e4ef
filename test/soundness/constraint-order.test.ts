// As in TLC, a false constraint ends the evaluation of the constraints, so it may guard a later one.
import { expect, test } from "vitest";
import { engineNames } from "../../src/commands/answer/index.ts";
import { check } from "../../src/commands/api/check.ts";
import { induct } from "../../src/commands/api/induct.ts";
import { withTuning } from "../override-tuning.ts";
import { modelOfLines } from "./model-of-lines.ts";

const lines = [
  "VARIABLE x",
  "Init == x = 0",
  "Next == x' = x + 1",
  "Small == x < 3",
  "Short == x' < 3",
  "State == 6 \\div (3 - x) > 0",
  "Step == 6 \\div (3 - x') > 0",
];

const cases = [
  ["CONSTRAINTS Small State", false],
  ["CONSTRAINT Small ACTION_CONSTRAINT Step", false],
  ["ACTION_CONSTRAINTS Short Step", false],
  ["CONSTRAINTS State Small", true],
  ["ACTION_CONSTRAINTS Step Short", true],
  ["ACTION_CONSTRAINT Short CONSTRAINT State", true],
] as const;

test.each(engineNames.flatMap((engine) => cases.map(([config, fails]) => ({ engine, config, fails }))))(
  "$engine with $config",
  async ({ engine, config, fails }) => {
    const model = modelOfLines(lines, `INIT Init NEXT Next ${config}`);
    const { verdict } = await withTuning({ "chained.maxLayers": 8 }, () =>
      check(model, { engines: [engine], workers: 1 }),
    );
    const success = engine === "walks" || engine === "chained" ? /unknown/ : /holds|proved/;
    expect(verdict.kind).toMatch(fails ? /evaluation-error/ : success);
  },
);

test.each(cases)("induct with %s", async (config, fails) => {
  const candidate = config.includes("Short") ? ["Candidate == x \\in 0..2"] : ["Candidate == x \\in 0..3"];
  const model = modelOfLines([...lines, ...candidate], `INIT Init NEXT Next ${config}`);
  const { verdict } = await induct(model, { candidate: ["Candidate"] });
  expect(verdict.kind).toBe(fails ? "evaluation-error" : "proved");
});
