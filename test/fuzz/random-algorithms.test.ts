import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { findAlgorithm, linesOf, translate } from "../../src/frontend/pluscal/index.ts";
import { randomAlgorithm } from "./random-algorithm.ts";
import { translationSum } from "./translation-sum.ts";
import { isNightly } from "../nightly.ts";

// What the translator of TLA+ (pcal.trans 1.12) makes of the algorithms that `randomAlgorithm` draws: a seed and the
// `translationSum` of its translation, or "refused". Left out are those where it forgets that the label in
// `call P(); goto L` has another name, and those whose translation is not TLA+.
const answers = readFileSync(new URL("random-algorithms.txt", import.meta.url), "utf8")
  .trim()
  .split("\n")
  .map((line) => line.split(" "));
const drawn = isNightly ? answers : answers.slice(0, 100);

function answerFor(seed: number): string {
  const text = randomAlgorithm(seed);
  const found = findAlgorithm(text);
  const translation = found === null ? null : translate(text, "Random.tla", found).translation;
  return translation === null ? "refused" : translationSum(linesOf(translation.definitions).join("\n"));
}

test("random algorithms have the translations that TLA+'s own translator makes", () => {
  expect(drawn.map(([seed]) => `${seed} ${answerFor(Number(seed))}`)).toEqual(drawn.map((line) => line.join(" ")));
});
