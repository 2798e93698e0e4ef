// Fuzzes `explore`, `check`, `prove` and `induct` under NOTE(interruptions). CONTRIBUTING.md says how to repeat a case.
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { isLong, seed } from "../../long-checks.ts";
import { drawCase, type Scope } from "./draw-case.ts";
import { modelsBelow } from "./models.ts";
import { runCase } from "./run-case.ts";

const checkout = process.env.TALUS_CHECKOUT;

const scope: Scope = {
  commands: [...Array<"explore">(11).fill("explore"), "check", "check", "check", "prove", "induct"],
  workers: [1, 1, 1, 2, 3],
  size: 24,
  corpus: modelsBelow([join(import.meta.dirname, "../../../specs"), ...(checkout === undefined ? [] : [checkout])]),
};

const cases = isLong ? 300 : 40;
const outcomes: string[] = [];

test.for(Array.from({ length: cases }, (_, i) => i))("case %i", async (i, { annotate }) => {
  const one = await drawCase(1000 * seed + i, scope);
  outcomes.push(await runCase(one));
  await annotate(`${one.command}: ${outcomes.at(-1)}`);
});

// This is no test of its own, since the long checks shuffle those.
afterAll(() => {
  if (outcomes.length < cases) return;
  expect(outcomes.filter((outcome) => outcome === "decided").length, "decided cases").toBeGreaterThan(cases / 2);
});
