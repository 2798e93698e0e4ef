// Each obligation is in the exported system, is checked by the export, or is named in a warning.
import { expect, test } from "vitest";
import { exitCodeOf, exportModel, memoryHost } from "../../src/index.ts";
import { readModel } from "../../src/frontend/model/read-model.ts";
import { module } from "../apps/cli/talus.ts";

const gate = module(
  "Gate",
  "EXTENDS Integers",
  "VARIABLE n",
  "Init == n \\in 0..1",
  "Partial == \\E k \\in 1..2 : n = <<0>>[k]",
  "Wide == n \\in Nat",
  "Next == n' = 1 - n",
  "Zero == n = 0 /\\ [][n' # n]_n",
  "Low == n < 2 /\\ [][n' = n + 1]_n",
  "NotOne == n # 1",
  "Live == <>(n = 1) /\\ []<>(n = 0)",
  "Done == FALSE",
);

// Columns: the format, the configuration, and the outcome. That is the exit code, the warnings about checks that are
// left out, and the names of the exported bad outputs. Exit code 13 is a violated property, and 75 an evaluation error.
test.each([
  ["aiger", "INIT Init PROPERTY Zero", "13"],
  ["smtlib", "INIT Init PROPERTY Zero", "13"],
  ["smtlib", "INIT Wide PROPERTY Zero", "13"],
  ["aiger", "INIT Partial INVARIANT NotOne", "75"],
  ["aiger", "INIT Init PROPERTY Low", "0, Low is violated"],
  ["aiger", "INIT Init INVARIANT NotOne", "0, NotOne is violated"],
  ["aiger", "INIT Init PROPERTY Live", "0, W764, nothing can be bad"],
  ["aiger", "INIT Init POSTCONDITION Done _POSSIBLE NotOne", "0, W304, W304, nothing can be bad"],
] as const)("the %s export of %s gives %s", async (format, config, outcome) => {
  const model = readModel({ spec: "Gate.tla" }, memoryHost({ "Gate.tla": gate, "Gate.cfg": `${config} NEXT Next` }));
  const answer = await exportModel(model, { format });
  const warned = answer.warnings.map(({ code }) => code).filter((code) => ["W304", "W764"].includes(code));
  const bad = answer.details.exported?.circuit.bad.map(({ name }) => name) ?? [];
  expect([exitCodeOf(answer), ...warned, ...bad].join(", ")).toBe(outcome);
});
