// `provedSizes` finds the constant sets that can have any size while an invariant stays inductive.
import { expect, test } from "vitest";
import { Budget } from "../../src/runtime/index.ts";
import { checksOf } from "../../src/core/ir/checks-of.ts";
import { provedSizes } from "../../src/proofs/sizes/proved-sizes.ts";
import { pose } from "../../src/frontend/model/index.ts";
import { memoryHost, readModel } from "../../src/index.ts";

const text = `---- MODULE Spec ----
CONSTANTS Node, Value
VARIABLES in
Init == in = {}
Next == \\E n \\in Node : in' = in \\union {n}
Inv == in \\in SUBSET Node
====`;
const config = "INIT Init\nNEXT Next\nINVARIANT Inv\nCONSTANTS Node = {n1, n2}\nValue = {v1}";

async function setsOf(spec: string, cfg: string, named: readonly string[] = []): Promise<readonly string[]> {
  const model = await readModel({ spec: "Spec.tla" }, memoryHost({ "Spec.tla": spec, "Spec.cfg": cfg }));
  const { lowered } = model;
  const { problem } = pose(model);
  if (lowered === null || problem === null) return expect.unreachable("the model is valid");
  const [candidate] = checksOf(problem, "required", "state");
  const run = { budget: new Budget(), crossCheck: true };
  return (await provedSizes(lowered, problem, candidate, run, { named })).anySize.sets;
}

test.each([
  // Columns: the elements that the invariant names, and the sets that may have any size.
  [[], ["Node", "Value"]],
  [["n2"], ["Value"]], // an invariant that names n2 does not apply to a set without it
])("with the names %j an invariant holds for any number of %j", async (named, sets) => {
  expect(await setsOf(text, config, named)).toEqual(sets);
});

test.each([
  // Columns: Init, the step, the invariant, and the sets that may have any size.
  ["in = {}", "in' = in \\union {n}", "in \\subseteq Node", ["Node", "Value"]],
  ["in \\subseteq Node", "in' \\subseteq in \\union {n}", "in \\subseteq Node", ["Node", "Value"]],
  // true of two nodes only
  [
    "in = {}",
    "in' \\subseteq Node",
    "in \\subseteq Node /\\ \\A a, b, c \\in in : a = b \\/ b = c \\/ a = c",
    ["Value"],
  ],
])("\\subseteq assigns a variable in %s, %s and %s", async (init, step, inv, sets) => {
  const spec = text.replace(
    /Init ==.*====/s,
    `Init == ${init}\nNext == \\E n \\in Node : ${step}\nInv == ${inv}\n====`,
  );
  expect(await setsOf(spec, `${config}\nCHECK_DEADLOCK FALSE`)).toEqual(sets);
});
