import * as fc from "fast-check";
import { expect, test } from "vitest";
import { BitRows } from "../../../src/engines/bfs/store/bit-rows.ts";
import { EdgeTable } from "../../../src/engines/bfs/store/edge-table.ts";
import { withTuning } from "../../override-tuning.ts";
import { memoryDisk } from "./stored-search.ts";

const page = 2 ** 14;

/** Returns a word of a row with so many bits. */
const wordAt = (row: number, index: number, bits: number): number =>
  (Math.imul(row + 1, 0x9e3779b1 + 2 * index) >> 3) & (bits - 32 * index >= 32 ? -1 : (1 << bits) - 1);

function append(table: BitRows, rows: number): void {
  const words = new Int32Array(table.width);
  for (let i = 0; i < rows; i++) {
    for (let index = 0; index < words.length; index++) words[index] = wordAt(table.length, index, table.bits);
    table.push(words, 0);
  }
}

const isRight = (table: Pick<BitRows, "has">, row: number, bit: number, bits: number): boolean =>
  table.has(row, bit) === ((wordAt(row, bit >> 5, bits) & (1 << bit)) !== 0);

test("a table keeps its rows through spills and restores at any row", async () => {
  const step = fc.tuple(fc.constantFrom(0, 1, 3, 300, page - 1, page, 2 * page + 5), fc.boolean());
  const property = fc.property(fc.constantFrom(1, 3, 16, 17, 40), fc.array(step, { maxLength: 6 }), (bits, steps) => {
    const disk = memoryDisk();
    let table = new BitRows(bits);
    for (const [rows, restores] of steps) {
      append(table, rows);
      table.spill(disk, 0);
      if (!restores) continue;
      const { stored } = table;
      table = new BitRows(bits);
      table.restore(stored, disk, 0);
    }
    append(table, 7);
    const rows = Array.from({ length: table.length }, (_, i) => table.length - 1 - i);
    expect(rows.filter((row) => !isRight(table, row, row % bits, bits))).toEqual([]);
    expect(table.bytes).toBeLessThanOrEqual(4 * page * table.rowBytes);
  });
  await withTuning({ "disk.graphFileBytes": 10_000 }, () => fc.assert(property, { numRuns: 30 }));
});

test.each([2, 40])("held edges with %i bits are read without the files", (bits) => {
  const [edges, disk] = [new EdgeTable(bits), memoryDisk()];
  append(edges.bits, 6 * page);
  while (edges.targets.length < 6 * page) edges.targets.push(3 * edges.targets.length);
  for (const table of [edges.targets, edges.bits]) table.spill(disk, 0);
  const held: number[] = [];
  for (let first = 0; first < 6 * page - 40; first += 1001) {
    edges.hold(first, first + (first % 40));
    for (let i = 0; i < first % 40; i++) held.push(first + i);
  }
  Object.assign(disk, { open: () => expect.unreachable() });
  expect(held.filter((edge) => edges.targetOf(edge) !== 3 * edge || !isRight(edges, edge, bits - 1, bits))).toEqual([]);
  edges.release();
  expect(() => edges.targetOf(held[0])).toThrow();
});
