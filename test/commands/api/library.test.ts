import { expect, test } from "vitest";
import * as talus from "../../../src/index.ts";

/** Each level of the recursion has a deep body, so an encoding fills the call stack before it reaches its own limit. */
const deep = `---- MODULE Deep ----
EXTENDS Integers
VARIABLE x
RECURSIVE Up(_, _)
Up(n, v) == IF n = 0 THEN v ELSE ${"(".repeat(60)}Up(n - 1, v)${" + 0)".repeat(60)}
Init == x = 0
Next == x' = (Up(390, x) + 1) % 7
Inv == x \\in 0..6
====`;
const host = talus.memoryHost({ "Deep.tla": deep, "Deep.cfg": "INIT Init NEXT Next INVARIANT Inv" });
const workers = 1;

test.each<[string, (model: talus.Model) => Promise<talus.Answer>]>([
  ["induct", (model) => talus.induct(model, { candidate: ["Inv"], workers })],
  ["prove", (model) => talus.prove(model, { workers })],
  ["check with the prover", (model) => talus.check(model, { engines: ["proof"], workers })],
  ["check with chained layers", (model) => talus.check(model, { engines: ["chained"], workers })],
  ["compare", (model) => talus.compare(model)],
  ["exportModel", (model) => talus.exportModel(model, { format: "smtlib" })],
])("%s answers unknown if it overflows the caller's stack", async (_, command) => {
  const answer = await command(await talus.readModel({ spec: "Deep.tla" }, host));
  expect(talus.exitCodeOf(answer)).toBe(20);
  expect(talus.toJson(answer)).toMatchObject({ verdict: "unknown" });
  expect(talus.toText(answer, { color: false, width: 100 })).toMatch(/^Unknown: .* is nested too deeply/);
});
