// `joinValues` merges cubes, which are conjunctions of literals over state bits, without changing the states that they
// cover. Here bits 0 to 2 stand for the values of x, and bits 3 to 5 for those of y.
import { expect, test } from "vitest";
import { type Cube, bitLiteral, bitOf, isPositive, sortCube } from "../../../../encodings/finite-domains/cube.ts";
import { joinValues } from "../../../../src/proofs/certificate/invariant/join-values.ts";
import { createMachine } from "../../../../encodings/tla/index.ts";
import { buildSystem } from "../../../../encodings/finite-domains/build-system.ts";
import { problemOf } from "../../../fuzz/problem-of.ts";

const spec = `---- MODULE Spec ----
VARIABLES x, y
Init == x \\in {"a", "b", "c"} /\\ y \\in {"a", "b", "c"}
Next == UNCHANGED <<x, y>>
====
`;

const values = [0, 1, 2];

/** The cube in which `x` and `y` have the values with these indices. */
const both = (x: number, y: number): Cube => sortCube([bitLiteral(x, true), bitLiteral(values.length + y, true)]);

/** Returns the states that the cubes cover. */
function coveredStates(cubes: readonly Cube[]): readonly string[] {
  const has = (cube: Cube, x: number, y: number): boolean =>
    cube.every((l) => isPositive(l) === (bitOf(l) === x || bitOf(l) === values.length + y));
  return values.flatMap((x) => values.filter((y) => cubes.some((cube) => has(cube, x, y))).map((y) => `${x}${y}`));
}

test.each<[string, readonly Cube[], number]>([
  // Columns: the case, the cubes, and the number of cubes after joining.
  ["one variable, for all values of the other", [both(0, 0), both(0, 1), both(0, 2), both(1, 0), both(2, 0)], 2],
  ["two variables, one after the other", [both(0, 0), both(0, 1), both(1, 0), both(1, 1)], 1],
  ["either variable", [both(0, 0), both(0, 1), both(1, 0)], 2],
  ["both variables", [both(0, 0), both(1, 1), both(2, 2)], 3],
])("joining cubes that differ in %s keeps their states", async (_, cubes, count) => {
  const problem = problemOf(spec, "INIT Init\nNEXT Next\n");
  const built = await buildSystem(createMachine(problem.program, "bits"), problem, () => false);
  if (built.kind !== "system") return expect.unreachable("x and y have three values");
  expect(built.system.bits.length).toBe(2 * values.length);
  const joined = joinValues(built.system, cubes);
  expect(joined.length).toBe(count);
  expect(coveredStates(joined)).toEqual(coveredStates(cubes));
  // exchange the bits of x and y
  const swapped = joined.map((c) => sortCube(c.map((l) => bitLiteral((bitOf(l) + 3) % 6, isPositive(l)))).join());
  expect(swapped.sort(), "symmetry is preserved").toEqual(joined.map((c) => c.join()).sort());
});
