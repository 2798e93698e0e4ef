// Compiling and the sample for a later search are optional, so their memory must not cost the verdict.
import { spawnSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, inject, onTestFinished, test, vi } from "vitest";
import { Features } from "../../../../src/engines/bfs/compiled/features.ts";
import { Budget } from "../../../../src/runtime/index.ts";
import { problemOf } from "../../../fuzz/problem-of.ts";
import { scratchFolder } from "../stored-search.ts";
import { compiledSearch } from "./same-search.ts";

test("the sample is built when it is read, within its share of the memory", async () => {
  const text = String.raw`---- MODULE Spec ----
EXTENDS Naturals
VARIABLES table, at
Init == table = {[key |-> k, port |-> k % 7] : k \in 1..1000} /\ at = 0
Next == at' = (at + 1) % 500 /\ UNCHANGED table
====`;
  const options = { keepsSample: true, budget: new Budget({ memoryBytes: 40e6 }) };
  const overrides = { "compiled.trapDelay": 0.5, "compiled.crossCheck.oneIn": 1000 };
  const { details } = await compiledSearch(problemOf(text, "INIT Init NEXT Next"), options, overrides);
  const decode = vi.spyOn(Features.prototype, "decode");
  onTestFinished(() => decode.mockRestore());
  const kept = details.search.sample?.states.length;
  expect([decode.mock.calls.length > 0, kept]).toEqual([true, expect.toSatisfy((n) => n > 0 && n < 50)]);
});

test("an encoding that fills the heap leaves the interpreter running", () => {
  const cwd = scratchFolder();
  const text = String.raw`---- MODULE Spec ----
EXTENDS Naturals, FiniteSets
VARIABLES box, round
Init == box = {} /\ round = 0
Next == \/ box = {} /\ \E a, b, c \in 1..6 : box' = {<<a, b, c, round>>} /\ round' = round
        \/ box # {} /\ box' = {} /\ round' = (round + 1) % 100
        \/ \E x \in box, a \in 1..6 : Cardinality(box) = 1 /\ box' = box \cup {<<a, x[1], x[2], round>>} /\ round' = round
====`;
  writeFileSync(join(cwd, "Spec.tla"), text);
  writeFileSync(join(cwd, "Spec.cfg"), "INIT Init NEXT Next");
  const line = "explore Spec.tla --workers 1 --memory 100 --compile always".split(" ");
  const run = spawnSync(process.execPath, [join(inject("dist"), "start.mjs"), ...line], { cwd, encoding: "utf8" });
  expect([run.status, run.stderr]).toEqual([0, expect.stringContaining("compiling needs too much memory")]);
});
