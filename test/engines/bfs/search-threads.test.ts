// When a breadth-first search shares its work with helper threads.
import { expect, test } from "vitest";
import { explore } from "../../with-verdict.ts";
import { silentReporter } from "../../../src/semantics/verdict/report.ts";
import { Budget, ThreadGrant, workwatch } from "../../../src/runtime/index.ts";
import { problemOf } from "../../fuzz/problem-of.ts";
import { localHelpers } from "./local-helpers.ts";
import { plainOptions } from "./plain-options.ts";

/** Searches with two threads allowed. `isShared` in the result says whether the helper has taken part. */
async function search(lines: readonly string[], config: string, options = {}) {
  const problem = problemOf(["---- MODULE Spec ----", "EXTENDS Integers", ...lines, "===="].join("\n"), config);
  const threads = { workers: 2, startHelper: localHelpers(problem), budget: new Budget() };
  const { verdict, details } = await explore(problem, { ...plainOptions, ...threads, ...options }, silentReporter);
  return { verdict: verdict.kind, distinct: details.search.distinct, isShared: details.search.isShared };
}

/** All 2500 states are initial, and the quantifier makes each costly to expand. */
const cycle = [
  "VARIABLE x",
  "Init == x \\in 0..2499",
  "Next == (\\A i \\in 1..500 : i + x > 0) /\\ x' = (x + 1) % 2500",
  "Spec == Init /\\ [][Next]_x /\\ WF_x(Next)",
  "Returns == []<>(x = 0)",
];

test.each(["", "PROPERTY Returns"])("a helper joins a level that holds all states: %s", async (property) => {
  const expected = { verdict: "holds", distinct: 2500, isShared: true };
  expect(await search(cycle, `SPECIFICATION Spec ${property}`)).toEqual(expected);
});

// Each level has 200 states. Columns: the size of the quantifier that makes a state costly, and whether the search is
// shared.
test.each([
  [1, false],
  [3000, true],
])("a narrow level is shared only if its states are costly: %i", async (cost, isShared) => {
  const next = `Next == (\\A i \\in 1..${cost} : i + x > 0) /\\ x' = (x + 200) % 800`;
  const found = await search(["VARIABLE x", "Init == x \\in 0..199", next], "INIT Init NEXT Next");
  expect(found).toEqual({ verdict: "holds", distinct: 800, isShared });
});

test("the flat rate follows the work of one thread when later states have fewer successors", async () => {
  const lines = [
    "VARIABLES x, n",
    "Init == x \\in 0..1999 /\\ n = 0",
    "Next == n' = (n + 1) % 40 /\\ \\E d \\in 1..(IF n < 2 THEN 100 ELSE 1) : x' = (x + d) % 2000",
  ];
  const workOf = async (workers: number): Promise<number> => {
    const [grant, worked] = [new ThreadGrant(), workwatch()];
    await search(lines, "INIT Init NEXT Next", { workers, grant, secondsAlone: 0.05 });
    return worked();
  };
  const [alone, shared] = [await workOf(1), await workOf(2)];
  expect(Math.abs(Math.log2(shared / alone))).toBeLessThan(1);
});
