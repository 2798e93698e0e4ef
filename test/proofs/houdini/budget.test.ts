import { expect, test } from "vitest";
import { Houdini } from "../../../src/proofs/inference/houdini/houdini.ts";
import { typedSystem } from "../../../src/proofs/inference/steps/typed-system.ts";
import { createMachine } from "../../../encodings/unrolling/create-machine.ts";
import { pose } from "../../../src/frontend/model/index.ts";
import { givenLemmas } from "../../../src/proofs/inference/sources/stated/given-lemmas.ts";
import { proofModule } from "../../../src/proofs/inference/proof-module.ts";
import { Budget, workwatch } from "../../../src/runtime/index.ts";
import { modelOfLines } from "../../soundness/model-of-lines.ts";

test("Houdini keeps to its budget while it encodes the candidates", async () => {
  const names = Array.from({ length: 200 }, (_, i) => `Lemma${i}`);
  const lines = [
    "VARIABLE x",
    "Init == x = 0",
    "Next == x' = 1 - x",
    "TypeOK == x \\in 0..1",
    ...names.map((name, i) => `${name} == \\A a, b \\in 1..15 : x + a + b > -${i}`),
  ];
  const model = modelOfLines(lines, "INIT Init NEXT Next");
  const problem = pose(model).problem ?? expect.unreachable("it is valid");
  const [type, ...exprs] = givenLemmas(model, ["TypeOK", ...names]).map(({ expr }) => expr);
  const worked = workwatch();
  const budget = new Budget().child({ workSeconds: 0.05 });
  const machine = createMachine(problem.program, "bits");
  const houdini = new Houdini((types) => typedSystem(proofModule(model, problem), types, machine, 2), budget);
  const found = await houdini.run(() => ({ types: [type], exprs }));
  expect(worked()).toBeLessThan(0.1);
  expect(found).toBeNull();
});
