// A counterexample is also written as a module, Spec_Trace1.tla. Checking that module must reproduce the violation.
import { expect, test } from "vitest";
import { filesOf } from "../../../src/commands/report/index.ts";
import { memoryHost } from "../../../src/frontend/model/memory-host.ts";
import { readModel } from "../../../src/frontend/model/read-model.ts";
import { bounded } from "../portfolio/alone.ts";
import { explore } from "../../../src/commands/api/index.ts";

const spec = [
  "---- MODULE Spec ----",
  "EXTENDS Integers",
  "CONSTANTS N, Small, Home",
  "VARIABLE x",
  "Choice == N \\in 2..4 /\\ Small \\in {{1}, {2}} /\\ N \\notin Small",
  "Init == x = 0",
  "Next == x' = (x + 1) % 5",
  "Inv == x # N /\\ x \\notin Small",
  "====",
].join("\n");

test("the module of a trace has the constants that --cinit chose", async () => {
  const files = { "Spec.tla": spec, "Spec.cfg": "CONSTANT Home = home" };
  const model = readModel({ spec: "Spec.tla", constantInit: "Choice", invariants: ["Inv"] }, memoryHost(files));
  const found = await bounded(model);
  const written = Object.fromEntries(filesOf(found, new Date(0), new Date(0)).map(({ name, text }) => [name, text]));
  expect(written["Spec_Trace1.cfg"]).toMatch(/N <- Chosen_N\n {2}Small <- Chosen_Small/);
  const replayed = readModel({ spec: "Spec_Trace1.tla" }, memoryHost({ ...files, ...written }));
  for (const search of [bounded, explore])
    expect((await search(replayed)).verdict).toMatchObject({
      kind: "violated",
      property: "Inv",
      trace: { variables: ["x"] },
    });
});

test("the module of a bad prefix checks the temporal property", async () => {
  const lines = [
    "---- MODULE Count ----",
    "EXTENDS Integers",
    "VARIABLE x",
    "Next == x' = x + 1",
    "Spec == x = 0 /\\ [][Next]_x /\\ WF_x(Next)",
    "Stays == [](x = 1 => [](x = 1))",
    "====",
  ];
  const files = { "Count.tla": lines.join("\n"), "Count.cfg": "SPECIFICATION Spec PROPERTY Stays" };
  const found = await bounded(readModel({ spec: "Count.tla" }, memoryHost(files)));
  expect(found.verdict).not.toHaveProperty("trace.loop");
  const written = Object.fromEntries(filesOf(found, new Date(0), new Date(0)).map(({ name, text }) => [name, text]));
  const replayed = readModel({ spec: "Count_Trace1.tla" }, memoryHost({ ...files, ...written }));
  expect((await explore(replayed, { workers: 1 })).verdict).toMatchObject({ kind: "violated", property: "Stays" });
});
