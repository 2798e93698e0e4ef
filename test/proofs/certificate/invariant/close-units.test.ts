// Units that share an orbit are merged, and each orbit has one representative.
import { expect, test } from "vitest";
import { closeUnits } from "../../../../src/proofs/certificate/invariant/close-units.ts";
import { bitLiteral, bitOf, type Cube } from "../../../../encodings/finite-domains/cube.ts";

const cube = (bit: number): Cube => [bitLiteral(bit, true)];
/** Exchanges the bits 0 and 1, 2 and 3, and so on. */
const images = ([literal]: Cube): readonly Cube[] => [cube(bitOf(literal)), cube(bitOf(literal) ^ 1)];
const bits = (cubes: readonly Cube[]): readonly number[] => cubes.map(([literal]) => bitOf(literal)).sort();

test("units are closed and merged", () => {
  const units = [[0], [2, 3], [1, 4], [6], [5, 7]].map((unit) => unit.map(cube));
  expect(closeUnits(units, images)?.map((unit) => [bits(unit.cubes), bits(unit.representatives)].join(" by "))).toEqual(
    ["0,1,4,5,6,7 by 0,4,6", "2,3 by 2"],
  );
});

test("a cube with too many images prevents it", () => {
  expect(closeUnits([[cube(0)], [cube(2)]], (c) => (bitOf(c[0]) === 2 ? null : images(c)))).toBeNull();
});
