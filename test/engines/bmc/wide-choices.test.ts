// An action that begins with many choices is not encoded once for each combination.
import { expect, test } from "vitest";
import { check, memoryHost, readModel } from "../../../src/index.ts";

const names = ["a", "b", "c", "d", "e", "g", "h"];

test.each([
  ["\\E k \\in Keys : f[k] = 0", "holds"],
  ['f["x"] + f["y"] + f["z"] < 18', "violated"],
  ['f["x"] + f["y"] + f["z"] < 19', "holds"],
])("%s: %s", async (invariant, kind) => {
  const spec = String.raw`---- MODULE M ----
EXTENDS Naturals
VARIABLE f
Keys == {"w", "x", "y", "z"}
Init == f = [k \in Keys |-> 0]
Next == ${names.map((name) => `\\E ${name} \\in Keys : LET ${name}1 == ${name} IN`).join(" ")}
  ${names.map((name, i) => `f' = [f EXCEPT ![${name}1] = ${i}]`).join(" \\/ ")}
Inv == ${invariant}
====`;
  const host = memoryHost({ "M.tla": spec, "M.cfg": "INIT Init NEXT Next INVARIANT Inv" });
  const { verdict, stats } = await check(await readModel({ spec: "M.tla" }, host), { engines: ["bounded"], length: 3 });
  expect(verdict.kind).toBe(kind);
  expect(stats.terms).toBeLessThan(10_000);
});
