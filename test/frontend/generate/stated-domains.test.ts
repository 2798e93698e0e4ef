// Gen takes domains and ranges from Init. That must neither lose an initial state nor restrict a step.
import { expect, test } from "vitest";
import { bounded } from "../../portfolio/alone.ts";
import { modelOf } from "../model/project.ts";

/** Searches one step from a generated function f of functions, behind an INSTANCE. */
async function search(init: string, next: string, invariant: string) {
  const model = await modelOf({
    "Grid.tla": [
      "EXTENDS Integers, TLC, Apalache",
      "CONSTANT S",
      "VARIABLE f",
      "Small == \\A a \\in DOMAIN f : \\A b \\in DOMAIN f[a] : f[a][b] \\in 0..1",
      "Square == DOMAIN f = S /\\ \\A a \\in S : DOMAIN f[a] = S",
      `Init == f = Gen(2) /\\ ${init} /\\ Small`,
      `Next == f' = ${next}`,
      `Inv == ${invariant}`,
    ],
    "M.tla": ["VARIABLE (* @type: Int -> (Int -> Int); *) f", "INSTANCE Grid WITH S <- {3, 5}"],
    "M.cfg": "INIT Init NEXT Next INVARIANT Inv",
  });
  return bounded(model, { length: 1 });
}

test.each([
  ["Square", "f", "f[3][5] <= f[5][3]", "violated 0"],
  ["Square", "[f EXCEPT ![3][3] = @ + 9]", "f[3][3] # 10", "violated 1"],
  ["Square", "f @@ (7 :> f[3])", "DOMAIN f = S", "violated 1"],
  ["DOMAIN f = {3, 5, 7}", "f", "7 \\notin DOMAIN f", "holds"],
  ["(DOMAIN f = S \\/ DOMAIN f = {3})", "f", "DOMAIN f = S", "violated 0"],
  ["DOMAIN f = S /\\ (\\A a \\in {3} : DOMAIN f[a] = S)", "f", "Square", "violated 0"],
  ["DOMAIN f = S /\\ (\\A a \\in S : DOMAIN f[a] = {a})", "f", "Square", "violated 0"],
  ["DOMAIN f = S /\\ (\\A a \\in S, b \\in {} : DOMAIN f[a] = S)", "f", "Square", "violated 0"],
  ["7 \\in S /\\ DOMAIN f = {CHOOSE a \\in S : a > 5}", "f", "Square", "holds"],
  ["DOMAIN f = {} /\\ (\\A a \\in {} : DOMAIN f[a] = 1..(1 \\div 0))", "f", "Square", "violated 0"],
  ["f[3] = f[5] /\\ Square", "f", "Square", "evaluation-error -1"],
])("%s, with the step %s and the invariant %s", async (init, next, invariant, expected) => {
  const { verdict } = await search(init, next, invariant);
  expect("trace" in verdict ? `${verdict.kind} ${verdict.trace.states.length - 1}` : verdict.kind).toBe(expected);
});

test("stated domains give a smaller formula than implied ones", async () => {
  const stated = await search("Square", "f", "Square");
  const implied = await search("~~Square", "f", "Square");
  expect([stated.verdict.kind, implied.verdict.kind]).toEqual(["holds", "holds"]);
  expect(stated.stats.terms).toBeLessThan(implied.stats.terms / 2);
});
