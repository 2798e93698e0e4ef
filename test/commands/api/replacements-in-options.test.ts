// A replacement in the configuration also applies to definitions that only an option names.
import { expect, test } from "vitest";
import type { Checked } from "../../../src/commands/answer/index.ts";
import { check, induct, prove } from "../../../src/commands/api/index.ts";
import type { Model } from "../../../src/frontend/model/index.ts";
import { modelOfLines } from "../../soundness/model-of-lines.ts";

const spec = [
  "VARIABLE x",
  "Init == x = 0",
  "Next == x' = 1 - x",
  "Limit == 1",
  "Two == 2",
  "TypeOK == x \\in 0..1",
  "Low == x < Limit",
];
const config = "INIT Init NEXT Next CONSTANT Limit <- Two INVARIANT TypeOK";
const workers = 1;

// Each row runs a command with `used` as the value of one option. W340 warns that a replacement has no effect.
test.each<[option: string, run: (model: Model, used: string) => Promise<Checked>]>([
  ["induct --inv", (model, used) => induct(model, { candidate: ["TypeOK", used], workers })],
  ["induct --safety", (model, used) => induct(model, { candidate: ["TypeOK"], safety: [used], workers })],
  ["induct --view", (model, used) => induct(model, { candidate: ["TypeOK"], view: used, workers })],
  ["check --view", (model, used) => check(model, { view: used, workers })],
  ["check --engine bounded --view", (model, used) => check(model, { view: used, engines: ["bounded"], workers })],
  ["prove --lemma", (model, used) => prove(model, { lemmas: [used], workers })],
])("a replacement that only %s uses has an effect", async (_, run) => {
  const warns = async (used: string): Promise<boolean> =>
    (await run(modelOfLines(spec, config), used)).warnings.some(({ code }) => code === "W340");
  expect(await warns("Low")).toBe(false); // uses Limit through a definition
  expect(await warns("x <= Limit")).toBe(false);
  expect(await warns("x < 2")).toBe(true); // nothing uses Limit
});
