// The quick part of `test/fuzz/interruptions`: small generated models, mostly in one thread.
import { expect, test } from "vitest";
import { interrupts, rateOf } from "../../src/runtime/interruptions.ts";
import { drawCase, type Scope } from "../fuzz/interruptions/draw-case.ts";
import { runCase } from "../fuzz/interruptions/run-case.ts";
import { withTuning } from "../override-tuning.ts";

test("a point fires at its rate, and never without a seed", async () => {
  const share = (): number =>
    Array.from({ length: 10_000 }, () => interrupts("attempt")).filter(Boolean).length / 10_000;
  expect(share()).toBe(0);
  for (let seed = 1; seed <= 10; seed++)
    expect(await withTuning({ "interruptions.seed": seed }, share)).toBeCloseTo(rateOf("attempt", seed), 1);
});

const scope: Scope = { commands: ["explore"], workers: [1], size: 4, corpus: [] };

test.for(Array.from({ length: 40 }, (_, i) => i))("case %i has the answer of an undisturbed search", async (i) => {
  await runCase(await drawCase(i, scope));
});
