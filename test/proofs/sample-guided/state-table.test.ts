import { expect, test } from "vitest";
import { StateTable } from "../../../src/proofs/circuits/sample-guided/state-table.ts";
import { randomFrom } from "../../../src/semantics/evaluator/runtime/random.ts";
import { bitLiteral } from "../../../encodings/finite-domains/cube.ts";

const random = randomFrom(1);
const bitCount = 70;
// enough states that the table grows, and that a scan reorders its literals; the last word is partly filled
const states = Array.from({ length: 7003 }, () => Array.from({ length: bitCount }, () => random() < 0.5));
const table = new StateTable(bitCount);
for (const [i, state] of states.entries()) table.addBits((bit) => state[bit], (i >> 1) - 1);

test("a known state keeps its number and its parent", () => {
  expect(table.addBits((bit) => states[20][bit], 3)).toBe(20);
  expect(table.size).toBe(states.length);
  expect(table.pathTo(20)).toEqual([0, 3, 9, 20]);
});

test.each([1, 3, 4, 5, 12])("a scan for %i literals finds the first state of each word that has one", (length) => {
  for (const isSet of [() => false, () => random() < 0.5]) {
    const values = Array.from({ length }, (_, i) => [bitCount - 1 - 5 * i, isSet()] as const);
    const matches = [...states.keys()].filter((i) => values.every(([bit, value]) => states[i][bit] === value));
    const expected = matches.filter((state, i) => i === 0 || matches[i - 1] >> 5 !== state >> 5).reverse();
    const literals = values.map(([bit, value]) => bitLiteral(bit, value));
    expect(table.find(literals, Infinity)).toEqual(expected);
    expect(table.find(literals, 2, 6400)).toEqual(expected.filter((state) => state >= 6400).slice(0, 2));
  }
});
