// A few rewrites of the fuzzer for cost, on the small bundled specs. The long checks run many more, on more of them.
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { drawFrom, fuzzCost, type Trial, trialText } from "../../bench/assurance/cost/fuzz-cost.ts";
import { modelsIn } from "../../bench/assurance/cost/models-in.ts";
import { rewrites } from "../../bench/assurance/cost/rewrites.ts";
import { diskHost } from "../../src/frontend/model/disk-host.ts";
import { memoryHost } from "../../src/frontend/model/memory-host.ts";
import { readModel } from "../../src/frontend/model/read-model.ts";
import { explore } from "../commands/portfolio/alone.ts";
import { isLong, seed } from "../long-checks.ts";

const specs = (folder: string) => modelsIn(fileURLToPath(new URL(`../../specs/${folder}`, import.meta.url)));

test("no rewrite changes a verdict, or the work severalfold", async () => {
  const models = [...specs("small"), ...specs("classics"), ...specs("integers")].slice(0, isLong ? 100 : 6);
  const trials: Trial[] = [];
  for await (const more of fuzzCost(models, drawFrom(seed))) {
    trials.push(...more);
    if (trials.length >= (isLong ? 1000 : 32)) break;
  }
  expect(new Set(trials.map(({ rewrite }) => rewrite)).size).toBeGreaterThan(3);
  expect(trials.filter(({ isCliff, disagrees }) => isCliff || disagrees).map(trialText)).toEqual([]);
}, 3_600_000);

const lamps = String.raw`---- MODULE Lamps ----
EXTENDS Integers, FiniteSets, TLC
CONSTANT N
VARIABLES on, last
Other(i, j) == i # j /\ last[1] # i /\ Cardinality(on) + i < 5
Init == on = {} /\ last = <<0>>
Next == \E i \in 1..N : \E j \in 1..N : Other(i, j) /\ on' = on \union {i} /\ last' = [last EXCEPT ![1] = j]
Inv == \A i, j \in on : i + j <= 2 * N
====`;

test.each(Object.keys(rewrites))("'%s' changes the text, and keeps the states", async (name) => {
  const host = memoryHost(
    { "Lamps.tla": lamps, "Lamps.cfg": "CONSTANT N = 3 INIT Init NEXT Next INVARIANT Inv" },
    diskHost(),
  );
  const original = readModel({ spec: "Lamps.tla" }, host);
  const files = rewrites[name](original, drawFrom(1))?.files ?? {};
  const counts = async (model: typeof original) => (await explore(model, { workers: 1 })).details.search?.distinct;
  expect(files["Lamps.tla"]).toMatch(/^---- MODULE Lamps/);
  expect(files["Lamps.tla"].replace(/\s/g, "")).not.toBe(lamps.replace(/\s/g, ""));
  expect(await counts(readModel({ spec: "Lamps.tla" }, memoryHost(files, host)))).toBe(await counts(original));
});
