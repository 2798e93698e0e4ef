// A POSTCONDITION that cannot be evaluated fails after the search, whose counts remain.
import { expect, test } from "vitest";
import { check, exitCodeOf, explore, memoryHost, readModel, toText } from "../../../src/index.ts";

test.each([
  ["check", check, "TRUE", "2 distinct states found"],
  ["explore", explore, "TRUE", "2 distinct states found"],
  ["an early exit", explore, 'TLCSet("exit", x = 1)', "in Post"],
])("%s", async (_, command, guard, shown) => {
  const spec = String.raw`---- MODULE M ----
EXTENDS Naturals, TLC
VARIABLE x
Init == x = 0
Next == ${guard} /\ x' = 1 - x
Post == <<1>>[2] = 1
====`;
  const host = memoryHost({ "M.tla": spec, "M.cfg": "INIT Init NEXT Next POSTCONDITION Post" });
  const answer = await command(await readModel({ spec: "M.tla" }, host));
  const text = toText(answer, { color: false, width: 100 });
  expect([exitCodeOf(answer), text.split("\n")[0]]).toEqual([75, "An expression cannot be evaluated."]);
  expect(text).toContain(shown);
});
