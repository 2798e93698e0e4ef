// TLC has removed Trace from TLCExt, so a spec may have its own.
import { expect, test } from "vitest";
import { readModel } from "../../../src/frontend/model/read-model.ts";
import { explore, memoryHost } from "../../../src/index.ts";
import { module } from "../../apps/cli/talus.ts";

const own = "Trace == <<0, 1, 2>>";
const counter = "VARIABLE i\nInit == i = 1\nNext == i' = (i % 3) + 1";

test.each([
  ["a definition", `, TLCExt\n${own}`, "Trace[i] = i - 1", ""],
  ["a definition before INSTANCE", `\n${own}\nINSTANCE TLCExt`, "Trace[i] = i - 1", ""],
  ["a definition of an earlier module", ", Log, TLCExt", "Trace[i] = i - 1", ""],
  ["a definition of a later module", ", TLCExt, Log", "Trace[i] = i - 1", ""],
  ["a constant", ", TLCExt\nCONSTANT Trace", "i \\in Trace", "CONSTANT Trace = {1, 2, 3}"],
  ["a LET", ", TLCExt", `LET ${own} IN Trace[i] = i - 1`, ""],
  ["the operator of TLCExt", ", TLCExt", "Len(Trace) >= 1 /\\ Trace[1].i = 1", ""],
  ["the operator of an instance", `\n${own}\nT == INSTANCE TLCExt`, "T!Trace[1].i = Trace[2]", ""],
])("Trace can be %s", async (_, head, invariant, constants) => {
  const host = memoryHost({
    "M.tla": module("M", `EXTENDS Naturals, Sequences${head}`, counter, `Inv == ${invariant}`),
    "M.cfg": `INIT Init NEXT Next INVARIANT Inv ${constants}`,
    "Log.tla": module("Log", own),
  });
  const model = readModel({ spec: "M.tla" }, host);
  expect(model.diagnostics).toEqual([]);
  expect((await explore(model, { workers: 1 })).verdict.kind).toMatch(/^(holds|proved)$/);
});
