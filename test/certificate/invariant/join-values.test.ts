import { expect, test } from "vitest";
import { type Cube, bitLiteral, bitOf, isPositive, sortCube } from "../../../src/transforms/finite-domains/cube.ts";
import { joinValues } from "../../../src/certificate/invariant/join-values.ts";
import { createMachine } from "../../../src/eval/symbolic/index.ts";
import { buildSystem } from "../../../src/transforms/finite-domains/build-system.ts";
import { problemOf } from "../../fuzz/problem-of.ts";

const spec = `---- MODULE Spec ----
VARIABLES x, y
Init == x \\in {"a", "b", "c"} /\\ y \\in {"a", "b", "c"}
Next == UNCHANGED <<x, y>>
====
`;

const values = [0, 1, 2];

/** `x` and `y` have these values, as numbers. */
const both = (x: number, y: number): Cube => sortCube([bitLiteral(x, true), bitLiteral(values.length + y, true)]);

/** The states that some cube contains. */
function contained(cubes: readonly Cube[]): readonly string[] {
  const has = (cube: Cube, x: number, y: number): boolean =>
    cube.every((l) => isPositive(l) === (bitOf(l) === x || bitOf(l) === values.length + y));
  return values.flatMap((x) => values.filter((y) => cubes.some((cube) => has(cube, x, y))).map((y) => `${x}${y}`));
}

test.each<[string, readonly Cube[], number]>([
  ["one place, for all values of the other", [both(0, 0), both(0, 1), both(0, 2), both(1, 0), both(2, 0)], 2],
  ["two places, one after the other", [both(0, 0), both(0, 1), both(1, 0), both(1, 1)], 1],
  ["either place", [both(0, 0), both(0, 1), both(1, 0)], 2],
  ["no place", [both(0, 0), both(1, 1), both(2, 2)], 3],
])("cubes that differ in %s say the same when they are joined", async (_, cubes, count) => {
  const problem = problemOf(spec, "INIT Init\nNEXT Next\n");
  const built = await buildSystem(createMachine(problem.program, "bits"), problem, () => false);
  if (built.kind !== "system") return expect.unreachable("x and y have three values");
  expect(built.system.bits.length).toBe(2 * values.length);
  const joined = joinValues(built.system, cubes);
  expect(joined.length).toBe(count);
  expect(contained(joined)).toEqual(contained(cubes));
  const swapped = joined.map((c) => sortCube(c.map((l) => bitLiteral((bitOf(l) + 3) % 6, isPositive(l)))).join());
  expect(swapped.sort(), "what is symmetric stays so").toEqual(joined.map((c) => c.join()).sort());
});
