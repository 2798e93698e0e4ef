// W368: a property compares an expression with itself.
import { expect, test } from "vitest";
import { diagnose } from "../../../src/commands/api/check.ts";
import { memoryHost } from "../../../src/frontend/model/memory-host.ts";
import { readModel } from "../../../src/frontend/model/read-model.ts";

function reported(property: string, section = "INVARIANT"): readonly string[] {
  const files = {
    "M.tla": String.raw`---- MODULE M ----
EXTENDS Naturals
VARIABLES up, log
I == INSTANCE N WITH a <- up, b <- up
Init == up = 3 /\ log = <<1, 2>>
Next == up >= up /\ UNCHANGED <<up, log>>
P == ${property}
====`,
    "N.tla": "---- MODULE N ----\nEXTENDS Naturals\nVARIABLES a, b\nOrdered == a <= b\nSlip == a <= a\n====",
    "M.cfg": `INIT Init NEXT Next ${section} P`,
  };
  const model = readModel({ spec: "M.tla" }, memoryHost(files));
  return diagnose(model)
    .filter(({ code }) => code === "W368")
    .map(({ span }) => `${model.sources.get(span.file)?.slice(span.start, span.end)}`);
}

test.each([
  ["up >= up", ["up >= up"]],
  ["\\A i, j \\in 1..2 : log[i] = log[i]", ["log[i] = log[i]"]],
  ["\\A i, j \\in 1..2 : i # i => log[i] # log[j]", ["i # i"]],
  ["LET Over(n) == n + 1 > n + 1 IN ~Over(up)", ["n + 1 > n + 1"]],
  ["I!Slip", ["a <= a"]],
  ["\\A i, j \\in 1..2 : log[i] <= log[j]", []],
  ["I!Ordered", []],
  ["up = up", []],
  ["up > 0 /\\ 1 <= 1", []],
])("the invariant %s", (invariant, expected) => expect(reported(invariant)).toEqual(expected));

test.each([
  ["[][up' >= up']_up", ["up' >= up'"]],
  ["[][up' >= up]_up", []],
  ["<>(up > up)", ["up > up"]],
])("the property %s", (property, expected) => expect(reported(property, "PROPERTY")).toEqual(expected));
