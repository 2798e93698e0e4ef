import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { findAlgorithm, linesOf, translate } from "../../src/frontend/pluscal/index.ts";
import { randomAlgorithm } from "./random-algorithm.ts";
import { translationSum } from "./translation-sum.ts";

// The results of pcal.trans 1.12 on the algorithms of `randomAlgorithm`. Each line has a seed, and the checksum of the
// translation (`translationSum`) or "refused". Seeds are omitted where pcal.trans fails to rename the label of a `goto`
// after a call, or where its output is not valid TLA+.
const storedResults = readFileSync(new URL("random-algorithms.txt", import.meta.url), "utf8")
  .trim()
  .split("\n")
  .map((line) => line.split(" "));

function resultFor(seed: number): string {
  const text = randomAlgorithm(seed);
  const found = findAlgorithm(text);
  const translation = found === null ? null : translate(text, "Random.tla", found, { standard: true }).translation;
  return translation === null ? "refused" : translationSum(linesOf(translation.definitions).join("\n"));
}

test("random algorithms have the same translations as with pcal.trans", () => {
  expect(storedResults.map(([seed]) => `${seed} ${resultFor(Number(seed))}`)).toEqual(
    storedResults.map((line) => line.join(" ")),
  );
});
