import { expect, test } from "vitest";
import { prove } from "../../../src/index.ts";
import { modelOf } from "../../frontend/model/project.ts";

test("the prover's notes use the singular for a count of 1", async () => {
  const spec = ["VARIABLE on", "Init == on = FALSE", "Next == on' = ~on", "Off == ~on"];
  const model = await modelOf({ "M.tla": spec, "M.cfg": "INIT Init NEXT Next INVARIANT Off" });
  const notes: string[] = [];
  await prove(model, { workers: 1, strategies: ["ic3"], onNote: (note) => notes.push(note) });
  expect(notes).toContain("Finite transition system: 1 state bit.");
  expect(notes.filter((note) => /\b1 (state bits|steps|clauses)/.test(note))).toEqual([]);
});
