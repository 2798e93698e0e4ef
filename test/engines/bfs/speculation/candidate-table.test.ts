import { expect, test } from "vitest";
import { CandidateTable } from "../../../../src/engines/bfs/interpreter/threads/candidate-table.ts";

test("a candidate is rejected only if the same or an earlier batch has it", () => {
  const table = CandidateTable.withSlots(4);
  expect([5, 5, 6, 0, 3, 0].map((batch) => table.add(7, 9, batch))).toEqual([true, false, false, true, false, false]);
  table.clear();
  expect(table.add(7, 9, 6)).toBe(true);
});

test("fingerprints that share a word or a slot are different, and a full table admits all others", () => {
  const table = CandidateTable.withSlots(4);
  const addAll = (): boolean[] =>
    [
      [0, 0],
      [1, 2],
      [5, 2],
      [-3, -1],
      [9, 2],
    ].map(([low, high]) => table.add(low, high, 0));
  expect(addAll()).toEqual([true, true, true, true, true]);
  expect(addAll()).toEqual([false, false, false, false, true]);
});
