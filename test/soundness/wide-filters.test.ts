// TLC evaluates the predicate of a filter at every element of an interval, however wide.
import { expect, test } from "vitest";
import { type Checked, exitCodeOf } from "../../src/commands/answer/index.ts";
import { check, dfs, explore, induct, prove } from "../../src/commands/api/index.ts";
import type { Model } from "../../src/frontend/model/index.ts";
import { counterModel } from "./counter-model.ts";

const r = String.raw;

const modelOf = (set: string, more = ""): Model =>
  counterModel(
    `${r`Next == x' = (x + 1) % 3 /\ x + 1 \in ${set}`}\nType == x \\in 0..2\n${more}`,
    "INIT Init NEXT Next INVARIANT Type",
  );

const searches: readonly ((model: Model) => Promise<Checked>)[] = [explore, dfs];
const symbolic: readonly ((model: Model) => Promise<Checked>)[] = [
  (model) => check(model, { engines: ["bounded"], length: 3, workers: 1 }),
  (model) => check(model, { engines: ["diagrams"], workers: 1 }),
  (model) => prove(model, { workers: 1, strategies: ["ic3"] }),
];

const codesOf = async (runs: typeof searches, model: Model): Promise<readonly number[]> => {
  const codes: number[] = [];
  for (const run of runs) codes.push(exitCodeOf(await run(model)));
  return codes;
};

const sets = (high: string, divisor: string): readonly string[] => [
  r`{k \in 1..${high} : 1 \div (${divisor}) >= 0}`,
  r`{k \in (1..${high}) \cup {0} : 1 \div (${divisor}) >= 0}`,
  r`(1..${high}) \ {k \in Nat : 1 \div (${divisor}) < 0}`,
  r`(1..${high}) \cap {k \in Nat : 1 \div (${divisor}) >= 0}`,
  r`{k \in Nat : 1 \div (${divisor}) >= 0} \cap (1..${high})`,
];

test.each(sets("20000", "19000 - k"))("an error at another element is not a success: %s", async (set) => {
  expect(await codesOf(searches, modelOf(set))).toEqual([75, 75]);
  for (const code of await codesOf(symbolic, modelOf(set))) expect([20, 75]).toContain(code);
  expect(exitCodeOf(await induct(modelOf(set), { candidate: ["Type"] }))).not.toBe(0);
});

test.each(sets("20000", "k + 5").slice(0, 4))("a filter that cannot fail is decided: %s", async (set) => {
  expect(await codesOf([...searches, symbolic[0]], modelOf(set))).toEqual([0, 0, 0]);
});

test("beyond the limit of enumeration, only a symbolic engine can show that the filter does not fail", async () => {
  const [safe] = sets("1000000000", "k + 5");
  expect(await codesOf([explore, symbolic[0]], modelOf(safe))).toEqual([20, 0]);
  expect(await codesOf([explore, symbolic[0]], modelOf(sets("1000000000", "19000 - k")[0]))).toEqual([20, 20]);
  const violated = counterModel(
    `${r`Next == x' = x + 1 /\ x + 1 \in ${safe}`}\nLow == x < 2`,
    "INIT Init NEXT Next INVARIANT Low",
  );
  expect(await codesOf([symbolic[0]], violated)).toEqual([12]);
});
