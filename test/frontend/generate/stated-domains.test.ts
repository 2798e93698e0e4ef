// Gen takes domains and ranges from Init. That must neither lose an initial state nor restrict a step.
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { bounded } from "../../commands/portfolio/alone.ts";
import { modelOf } from "../model/project.ts";

/** Searches one step from a generated function f of functions, behind an INSTANCE. */
async function search(init: string, next: string, invariant: string) {
  const model = await modelOf({
    "Grid.tla": [
      "EXTENDS Integers, TLC, Apalache",
      "CONSTANTS S, None",
      "VARIABLE f",
      "Small == \\A a \\in DOMAIN f : \\A b \\in DOMAIN f[a] : f[a][b] \\in 0..1",
      "Square == DOMAIN f = S /\\ \\A a \\in S : DOMAIN f[a] = S",
      `Init == f = Gen(2) /\\ ${init} /\\ Small`,
      `Next == f' = ${next}`,
      `Inv == ${invariant}`,
    ],
    "M.tla": [
      "EXTENDS Integers",
      "CONSTANT None",
      "VARIABLE (* @type: Int -> (Int -> Int); *) f",
      "INSTANCE Grid WITH S <- {a \\in {3, 5, 9} : a <= 5}",
    ],
    "M.cfg": "INIT Init NEXT Next INVARIANT Inv CONSTANT None = None",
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
  ["DOMAIN f = {} /\\ (\\A a \\in {} : DOMAIN f[a] = {d \\in S : d <= None})", "f", "Square", "violated 0"],
  ["DOMAIN f = {} /\\ (\\A a \\in {} : DOMAIN f[a] = 1..None)", "f", "Square", "violated 0"],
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

test("an induction from generated lists of records needs only the SAT solver", async () => {
  const copies = readFileSync("bench/cases/symbolic/Copies.tla", "utf8").replaceAll("Gen(4)", "Gen(2)");
  const model = await modelOf({
    "M.tla": copies.trim().split("\n").slice(1, -1),
    "M.cfg": "INIT Generated NEXT Next INVARIANT Inv",
  });
  expect(await bounded(model, { length: 1 })).toMatchObject({ verdict: { kind: "holds" }, solver: "talus-sat" });
});

test.each(["x", "y"])(
  "Init leaves the ranges of x and y in different states, and %s keeps its values",
  async (name) => {
    const model = await modelOf({
      "M.tla": [
        "EXTENDS Integers, Apalache",
        "VARIABLES x, y",
        "Init == x = Gen(1) /\\ y = Gen(1) /\\ (x \\in {0, 1} \\/ y \\in {0, 1})",
        "Next == UNCHANGED <<x, y>>",
        `Inv == ${name} + ${name} < 50`,
      ],
      "M.cfg": "INIT Init NEXT Next INVARIANT Inv",
    });
    expect((await bounded(model, { length: 0 })).verdict.kind).toBe("violated");
  },
);
